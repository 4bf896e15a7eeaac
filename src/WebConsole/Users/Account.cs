using System.Text.Json.Serialization;

namespace Massif.WebConsole;

/// <summary>How a person proves to be this person. What the person may do is in the list of the domain.</summary>
/// <param name="Name">The name in the list of the domain.</param>
/// <param name="Id">A random id, by which passkeys know the account. A later account of the same name has another one.</param>
internal sealed record Account(string Name, string Id)
{
    /// <summary>Gets the version of the list that added its user. It is no account of a later user with that name.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Added { get; init; }

    /// <summary>Gets the hash of the password, as <see cref="Passwords"/> writes it; null if there is none.</summary>
    public string? Password { get; init; }

    /// <summary>Gets the passkeys.</summary>
    public IReadOnlyList<Passkey> Passkeys { get; init; } = [];

    /// <summary>Gets the issuer and subject with which an OpenID provider names the person; null if there is none.</summary>
    public string? OpenId { get; init; }

    /// <summary>Gets whether a sign-in through groups created it. It never gets the role of a listed user.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFromGroups { get; init; }

    /// <summary>Gets whether the person has a way to sign in.</summary>
    [JsonIgnore]
    public bool CanSignIn => Password is not null || Passkeys.Count > 0 || OpenId is not null;
}

/// <summary>A key pair on a device of the person (WebAuthn). The console has the public half.</summary>
/// <param name="Id">The id that the device gave it.</param>
/// <param name="PublicKey">The public key, in COSE.</param>
/// <param name="Created">When it was added.</param>
/// <param name="Uses">The counter of the device, which shows copies; 0 if the device has none.</param>
/// <param name="Transports">How a browser reaches the device.</param>
/// <param name="MayBeCopied">Whether the maker of the device keeps copies, so that it works on several devices.</param>
/// <param name="IsCopied">Whether there is a copy now.</param>
internal sealed record Passkey(
    byte[] Id, byte[] PublicKey, DateTimeOffset Created, uint Uses, string[] Transports, bool MayBeCopied, bool IsCopied);

/// <summary>Writes and reads the files of the console.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, WriteIndented = true)]
[JsonSerializable(typeof(Account[]))]
[JsonSerializable(typeof(SessionRecord[]))]
[JsonSerializable(typeof(OneTimeLink))]
[JsonSerializable(typeof(KeptPeople))]
internal sealed partial class FileJsonContext : JsonSerializerContext;
