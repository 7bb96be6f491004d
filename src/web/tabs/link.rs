//! Connects a [`Tab`] to a `BroadcastChannel`, a timer, and the caller's hooks and annotations.
//!
//! A hook may use the replica, send a message or close the link. So nothing is borrowed while a hook runs.

use super::super::text::{SharedReplica, show_name, show_patches, wrong};
use super::format::{self, Ignored, field};
use crate::text::Replica;
use crate::text::sync::{Kind, Message, Tab};
use js_sys::{Array, Function, Object};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::{Closure, JsCast, JsError, JsValue, wasm_bindgen};
use web_sys::{BroadcastChannel, MessageEvent};

// `web-sys` offers these only as methods of a window or a worker, and Node has neither.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = setTimeout)]
    fn set_timeout(run: &JsValue, ms: f64) -> JsValue;
    #[wasm_bindgen(js_name = clearTimeout)]
    fn clear_timeout(timer: &JsValue);
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    fn performance_now() -> f64;
}

/// The error is an exception of a hook or of the channel.
pub(super) type Outcome = Result<(), JsValue>;
type Callback = Closure<dyn Fn(JsValue) -> Outcome>;
type Handler = fn(&Rc<Link>, &JsValue) -> Outcome;

pub(super) struct Link {
    replica: SharedReplica,
    channel: BroadcastChannel,
    hooks: JsValue,
    /// A `TabAnnotations`, or an empty object.
    annotations: JsValue,
    timer: Cell<JsValue>,
    /// Whether we have reported another tab with our name.
    has_namesake: Cell<bool>,
    /// `None` once the link is closed.
    running: RefCell<Option<Running>>,
}

/// The callbacks own the link. So it runs until it is closed, even if JavaScript keeps no reference to it.
struct Running {
    tab: Tab,
    on_timer: Callback,
    _on_message: Callback,
}

impl Link {
    pub fn open(
        replica: SharedReplica,
        channel: &str,
        hooks: JsValue,
        annotations: JsValue,
    ) -> Result<Rc<Link>, JsValue> {
        let tab = Tab::new(replica.borrow().get().map_err(wrong)?.name(), now());
        let channel = BroadcastChannel::new(channel)?;
        let annotations = if annotations.is_object() { annotations } else { Object::new().into() };
        let (timer, has_namesake, running) = Default::default();
        let link =
            Rc::new(Link { replica, channel, hooks, annotations, timer, has_namesake, running });
        let on_timer = link.callback(|link, _| link.tick());
        let on_message = link.callback(|link, event| {
            link.pass(&event.unchecked_ref::<MessageEvent>().data(), Link::receive)
        });
        link.channel.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        link.running.replace(Some(Running { tab, on_timer, _on_message: on_message }));
        if let Err(error) = link.hello().and_then(|()| link.tick()) {
            // The first error names the cause.
            let _ = link.close();
            return Err(error);
        }
        Ok(link)
    }

    /// Says goodbye and closes the channel. It does not use the replica, which may have crashed.
    pub fn close(self: &Rc<Link>) -> Outcome {
        let Some(running) = self.running.take() else { return Ok(()) };
        clear_timeout(&self.timer.take());
        self.channel.set_onmessage(None);
        let sent = self.send(&running.tab.leave(), None);
        self.channel.close();
        sent
    }

    /// Calls the core. Returns `None` if the link is closed.
    pub fn with<T>(&self, call: impl FnOnce(&mut Tab, &Replica) -> T) -> Option<T> {
        let digest = format::read_digest(&self.annotations, "digest");
        let mut running = self.running.borrow_mut();
        let tab = &mut running.as_mut()?.tab;
        if let Some(digest) = digest {
            tab.set_digest(digest);
        }
        Some(call(tab, self.replica.borrow().get().ok()?))
    }

    pub fn hello(self: &Rc<Link>) -> Outcome {
        self.with(|tab, text| tab.hello(text)).map_or(Ok(()), |hello| self.send(&hello, None))
    }

    pub fn move_cursors(&self) {
        self.with(|tab, _| tab.move_cursors(now()));
        self.set_timer();
    }

    /// Broadcasts a message, with the caller's `fields`.
    pub fn send(self: &Rc<Link>, message: &Message, fields: Option<&Object>) -> Outcome {
        let data = format::write(message);
        if message.summary.is_some_and(|summary| summary.is_whole) {
            let all = call_method(&self.annotations, "all", &JsValue::UNDEFINED)?;
            format::set(&data, "entries", all.unwrap_or_default());
        }
        if let Some(fields) = fields {
            Object::assign(&data, fields);
        }
        self.call("onSend", &data)?;
        self.pass(&data, |link, data| link.channel.post_message(data))
    }

    /// Sends what is due.
    fn tick(self: &Rc<Link>) -> Outcome {
        let ticked = self.with(|tab, text| {
            let peers = tab.peers().len();
            (tab.tick(now(), text), tab.peers().len() != peers)
        });
        let (messages, has_lost_peers) = ticked.unwrap_or_default();
        self.set_timer();
        messages.iter().try_for_each(|message| self.send(message, None))?;
        if has_lost_peers {
            self.call("onChange", &JsValue::UNDEFINED)?;
        }
        Ok(())
    }

    /// Sets the timer again, even if its time is the same: a browser delays a chain of timers in a hidden tab by up to a minute,
    /// and the tab must still answer a ping.
    fn set_timer(&self) {
        if let Some(Running { tab, on_timer, .. }) = &*self.running.borrow() {
            let delay = tab.due().saturating_sub(now()) as f64;
            clear_timeout(&self.timer.replace(set_timeout(on_timer.as_ref(), delay)));
        }
    }

    fn receive(self: &Rc<Link>, data: &JsValue) -> Outcome {
        let heard = match format::read(data) {
            Ok(message) => self.hear(&message, data),
            Err(reason) => self.ignore(reason),
        };
        // A hook that throws must not stop the repair of losses.
        let ticked = self.tick();
        heard.and(ticked)?;
        self.call("onChange", &JsValue::UNDEFINED).map(drop)
    }

    fn hear(self: &Rc<Link>, message: &Message, data: &JsValue) -> Outcome {
        match self.with(|_, text| text.name() == message.from) {
            Some(false) => {}
            // A page that has loaded again may still hear its own goodbye.
            Some(true) if message.kind != Kind::Bye => return self.report_namesake(message),
            _ => return Ok(()),
        }
        if self.call("accepts", data)?.is_some_and(|accepts| accepts.is_falsy()) {
            return self.ignore(Ignored::Invalid);
        }
        let entries = field(data, "entries");
        if !entries.is_undefined() && call_method(&self.annotations, "merge", &entries).is_err() {
            return self.ignore(Ignored::Invalid);
        }
        if let Some(changes) = &message.changes
            && (changes.is_empty() || !self.apply(changes, data)?)
        {
            return self.ignore(Ignored::Invalid);
        }
        match self.with(|tab, text| tab.receive(now(), text, message)) {
            Some(Ok(reply)) => {
                reply.map_or(Ok(()), |reply| self.send(&reply, None))?;
                self.call("onReceive", data).map(drop)
            }
            Some(Err(_)) => self.ignore(Ignored::Invalid),
            None => Ok(()),
        }
    }

    /// Gives the caller an error, once.
    fn report_namesake(&self, message: &Message) -> Outcome {
        if self.has_namesake.replace(true) {
            return Ok(());
        }
        let name = show_name(message.from);
        let words = format!("two tabs use the name {name}, so their texts can differ for ever");
        let error =
            JsError::new(&format!("{words}. `new TextReplica()` chooses a new name")).into();
        self.call("onError", &error)?.map(drop).ok_or(error)
    }

    /// Applies the changes of a message, or has the caller do it. Returns whether they are valid.
    fn apply(&self, changes: &[u8], data: &JsValue) -> Result<bool, JsValue> {
        call_method(&self.annotations, "beforeChanges", &JsValue::UNDEFINED)?;
        match self.call("apply", &field(data, "changes")) {
            Ok(None) => {}
            called => return Ok(called.is_ok()),
        }
        let applied = self.replica.borrow_mut().get_mut().and_then(|text| text.apply(changes));
        let Ok(patches) = applied else { return Ok(false) };
        if !patches.is_empty() {
            self.call("onPatches", &show_patches(&patches))?;
        }
        Ok(true)
    }

    fn ignore(&self, reason: Ignored) -> Outcome {
        let reason = match reason {
            Ignored::Invalid => "invalid",
            Ignored::Foreign => "foreign",
        };
        self.call("onIgnore", &reason.into()).map(drop)
    }

    /// Delivers a message at once, or as the hook `delays` says.
    fn pass(self: &Rc<Link>, data: &JsValue, deliver: Handler) -> Outcome {
        let delays = self.call("delays", data)?.and_then(|delays| delays.dyn_into::<Array>().ok());
        let Some(delays) = delays else { return deliver(self, data) };
        for delay in delays.iter() {
            let (link, data) = (Rc::clone(self), data.clone());
            let later = Closure::once_into_js(move || -> Outcome {
                let is_open = link.running.borrow().is_some();
                if is_open { deliver(&link, &data) } else { Ok(()) }
            });
            set_timeout(&later, delay.as_f64().unwrap_or(0.0));
        }
        Ok(())
    }

    /// Calls a hook. Returns `None` if the caller has no such hook.
    fn call(&self, hook: &str, argument: &JsValue) -> Result<Option<JsValue>, JsValue> {
        call_method(&self.hooks, hook, argument)
    }

    fn callback(self: &Rc<Link>, run: Handler) -> Callback {
        let link = Rc::clone(self);
        Closure::new(move |argument: JsValue| run(&link, &argument))
    }
}

/// Returns `None` if the object has no such method.
fn call_method(
    object: &JsValue,
    name: &str,
    argument: &JsValue,
) -> Result<Option<JsValue>, JsValue> {
    let method = field(object, name).dyn_into::<Function>().ok();
    method.map(|method| method.call1(object, argument)).transpose()
}

fn now() -> u64 {
    performance_now() as u64
}
