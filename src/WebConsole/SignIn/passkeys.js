// Asks the console, and the device of the person.

export async function send(path, body) {
  const answer = await fetch(path, {
    method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body),
  }).catch(() => { throw new Error("The console is not responding."); });
  if (!answer.ok) throw new Error(await answer.text() || "The console rejected the request.");
  return answer.status === 204 ? null : answer.json();
}

// Browsers tell little, so that a page cannot find out which keys a person has.
async function ask(question) {
  if (!window.PublicKeyCredential?.parseRequestOptionsFromJSON) throw new Error("This browser cannot use passkeys here.");
  try {
    return (await question()).toJSON();
  } catch (error) {
    if (error.name === "InvalidStateError") throw new Error("This device already has a passkey for this account.");
    if (error.name === "SecurityError") throw new Error("Passkeys require a URL with a host name, not an IP address.");
    throw new Error(location.protocol === "https:" || location.hostname === "localhost"
      ? "The browser did not return a passkey. This also happens if it does not trust this site's certificate."
      : "Passkeys require HTTPS.");
  }
}

/** Makes a passkey for the person who is signed in, or for the one of a one-time link. */
export async function add(who) {
  const { options, state } = await send("/passkeys/ask", who);
  const credential = await ask(() =>
    navigator.credentials.create({ publicKey: PublicKeyCredential.parseCreationOptionsFromJSON(options) }));
  await send("/passkeys", { ...who, credential, state });
}

/** The same for a caller that wants the reason as text, or null. */
export const tryAdd = () => add({}).then(() => null, error => error.message);

export async function signIn() {
  const { options, state } = await send("/sign-in/passkey/ask", {});
  const credential = await ask(() =>
    navigator.credentials.get({ publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(options) }));
  await send("/sign-in/passkey", { credential, state });
}
