//! The list of the administrators who take reports.

use iris_client::{AdministratorFinder, ApiKey, DeviceId, Options, TokenSource, Trust, UserId};
use serde_json::json;

use super::{World, connected, refused};

#[tokio::test]
async fn any_device_learns_the_administrators_who_can_read_a_report_now() {
    let world = World::start();
    for user in ["anna", "ben", "carl", "dora"] {
        world.admin(&format!("invite --user {user}"));
    }
    for (user, role) in [("anna", "owner"), ("ben", "administrator"), ("carl", "administrator")] {
        world.admin(&format!("role --user {user} --role {role}"));
    }
    let token = |user: &str| world.command(&format!("token --user {user} --device web")).unwrap();
    for user in ["anna", "ben", "dora"] {
        drop(connected(world.chat_with_token(user, &token(user))));
    }
    let of_dora = token("dora");
    let listed = || world.ask(&of_dora, "GET /administrators");
    assert_eq!(listed(), Ok(json!({"administrators": ["anna", "ben"]})), "carl has no device");

    let key: ApiKey = world.bot("shop").parse().unwrap();
    let ready = world.server.ready();
    let server = ready["address"].as_str().unwrap();
    let trust = Trust::File(ready["ca_file"].as_str().unwrap().into());
    let [shop, anna, ben] = ["shop", "anna", "ben"].map(|name| UserId::new(name).unwrap());
    let device = DeviceId::new("a").unwrap();
    let tokens = TokenSource::api_key(server, &trust, key, &device).unwrap();
    let options = Options::new(server, trust, tokens, shop, device, world.folder.path().join("state"));
    assert_eq!(AdministratorFinder::new(&options).unwrap().find(&anna).await.unwrap(), [ben]);

    world.admin("role --user ben --role standard");
    assert_eq!(listed(), Ok(json!({"administrators": ["anna"]})));
    for secret in ["wrong", &world.bot("other")] {
        assert_eq!(world.ask(secret, "GET /administrators"), refused("unauthenticated"));
    }
    world.admin("suspend --user dora");
    assert!(listed().is_err());
}
