//! The server of `shop.yaml`, which holds somebody else's objects from the start.

use super::Project;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::process::{Child, Stdio};
use std::sync::mpsc::{self, Sender};
use std::sync::{Arc, Mutex, MutexGuard};

pub const TOKEN: &str = "shop-credential-1";
pub const ISSUED_KEY: &str = "issued-0123456789abcdef";

/// Objects by path.
pub type Objects = BTreeMap<String, Json>;
pub type Response = (u16, Json);

pub struct Shop {
    pub project: Project,
    pub api: FakeApi,
    objects: Arc<Mutex<Objects>>,
}

/// One request, and the server's data.
pub struct Call<'a> {
    pub method: &'a str,
    pub path: &'a str,
    pub query: &'a str,
    pub body: Json,
    pub objects: &'a mut Objects,
    next_id: &'a mut u64,
}

fn foreign() -> Objects {
    let shelf = |id: u64| {
        (
            format!("/shelves/{id}"),
            json!({"id": id, "name": "example", "description": "theirs", "admin": false}),
        )
    };
    [
        shelf(1),
        shelf(2),
        ("/settings".to_owned(), json!({"title": "Theirs"})),
    ]
    .into()
}

impl Call<'_> {
    pub fn is_item(&self) -> bool {
        self.path.ends_with(|c: char| c.is_ascii_digit())
    }

    /// What the document promises.
    pub fn usual(&mut self) -> Response {
        if (self.method, self.path) == ("GET", "/vans") {
            return (405, json!({"message": "no list"}));
        }
        self.with_list_of_vans()
    }

    /// The same, and a list of the vans, which the document lacks.
    pub fn with_list_of_vans(&mut self) -> Response {
        let is_item = self.is_item() || self.path == "/settings";
        match (self.method, self.objects.get_mut(self.path)) {
            ("POST", _) => {
                *self.next_id += 1;
                let mut object = json!({"id": self.next_id, "description": "", "admin": false});
                merge(&mut object, &self.body);
                self.objects
                    .insert(format!("{}/{}", self.path, self.next_id), object.clone());
                (201, object)
            }
            ("GET", None) if !is_item => {
                let is_child = |path: &str| {
                    path.rsplit_once('/')
                        .is_some_and(|(parent, _)| parent == self.path)
                };
                (
                    200,
                    self.objects
                        .iter()
                        .filter(|(path, _)| is_child(path))
                        .map(|(_, one)| one.clone())
                        .collect(),
                )
            }
            (_, None) => (404, json!({"message": "not found"})),
            ("DELETE", _) => {
                self.objects.retain(|path, _| {
                    path != self.path && !path.starts_with(&format!("{}/", self.path))
                });
                (204, Json::Null)
            }
            (_, Some(object)) => {
                merge(object, &self.body);
                (200, object.clone())
            }
        }
    }
}

fn merge(object: &mut Json, changes: &Json) {
    for (name, value) in changes.as_object().into_iter().flatten() {
        object[name] = value.clone();
    }
}

impl Shop {
    pub fn start(mut behaviour: impl FnMut(&mut Call) -> Response + Send + 'static) -> Self {
        let objects = Arc::new(Mutex::new(foreign()));
        let (shared, mut next_id) = (objects.clone(), 100);
        let respond = move |line: &str, body: &Json| {
            let (method, target) = line.split_once(' ').expect("a request line");
            let (path, query) = target.split_once('?').unwrap_or((target, ""));
            let objects = &mut shared.lock().expect("unpoisoned");
            behaviour(&mut Call {
                method,
                path,
                query,
                body: body.clone(),
                objects,
                next_id: &mut next_id,
            })
        };
        let api = FakeApi::scripted(respond);
        let project = Project::new(
            include_str!("shop.yaml"),
            &api.url,
            &[("SHOP_TOKEN", TOKEN)],
        );
        Self {
            project,
            api,
            objects,
        }
    }

    /// Starts a run, and holds back the response to the first request that `is_moment` accepts.
    pub fn held(
        document: &str,
        words: &str,
        is_moment: fn(&Call) -> bool,
    ) -> (Self, Child, Sender<()>) {
        let ((arrived, arrival), (release, released)) = (mpsc::channel(), mpsc::channel());
        let mut gate = Some((arrived, released));
        let shop = Self::start(move |call| {
            let response = call.usual();
            if let Some((arrived, released)) = gate.take_if(|_| is_moment(call)) {
                arrived.send(()).expect("the test waits");
                let _ = released.recv();
            }
            response
        });
        shop.project.write("openapi.yaml", document);
        let mut command = shop.project.command(&format!("{words} --yes"));
        let child = command
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("gen runs");
        arrival
            .recv_timeout(std::time::Duration::from_secs(60))
            .expect("the request");
        (shop, child, release)
    }

    pub fn store(&self) -> MutexGuard<'_, Objects> {
        self.objects.lock().expect("unpoisoned")
    }

    pub fn objects(&self) -> Objects {
        self.store().clone()
    }

    /// The server has what it had before the run, and there is no journal.
    #[track_caller]
    pub fn assert_untouched(&self) {
        assert_eq!(self.objects(), foreign());
        assert_eq!(self.project.read("gen-live-journal.json"), None);
    }

    /// The writes since the last call.
    pub fn writes(&self) -> Vec<String> {
        let lines = self.api.take().into_iter().map(|(line, _)| line);
        lines.filter(|line| !line.starts_with("GET")).collect()
    }
}
