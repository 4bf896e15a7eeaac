// A certified OpenID provider on loopback, with its own pages for login and consent. It accepts any password.
// It prints its issuer, reads the console's redirect URI, and ends with its standard input.
const { createServer } = require("node:http");
const { createInterface } = require("node:readline");
const { Provider } = require("oidc-provider");

const server = createServer().listen(0, "127.0.0.1", () => {
  const issuer = `http://127.0.0.1:${server.address().port}`;
  console.log(issuer);
  createInterface({ input: process.stdin }).on("close", () => process.exit()).once("line", redirect => {
    const provider = new Provider(issuer, {
      clients: [{ client_id: "massif", client_secret: "a secret", redirect_uris: [redirect] }],
      pkce: { required: () => true },
      claims: { openid: ["sub"], profile: ["preferred_username"], groups: ["groups"] },
      findAccount: (_, name) => ({
        accountId: name,
        claims: () => ({ sub: name, preferred_username: name, groups: name === "sam" ? ["soc"] : [] }),
      }),
    });
    // Its pages would load a font from the internet.
    provider.use((context, next) => {
      context.set("Content-Security-Policy", "style-src 'unsafe-inline'");
      return next();
    });
    server.on("request", provider.callback());
    console.log("ready");
  });
});
