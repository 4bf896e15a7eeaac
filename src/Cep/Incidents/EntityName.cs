using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>An address, host or account in the form that its spellings share.</summary>
/// <param name="Key">A letter for the kind, and the address, short name or plain account; empty if it names no particular one.</param>
/// <param name="Realm">The domain after its separator, or the holder of an address after <c>=</c>; empty if unknown.</param>
public readonly record struct EntityName(string Key, string Realm = "")
{
    internal static EntityName None { get; } = new("");

    internal bool IsNone => Key.Length == 0;

    /// <summary>Reads an address, a short name, a fully qualified name or a computer account.</summary>
    public static EntityName OfHost(string text)
    {
        if (IpAddress.TryParse(text, out var address)) return Entity.IsForAll(address) ? None : new($"a{address}");
        var name = Lower(text).TrimEnd('.', '$');
        var dot = name.IndexOf('.', StringComparison.Ordinal);
        // Reverse DNS names such as 7.2.0.192.example.net have no short form.
        return dot > 0 && name.AsSpan(0, dot).ContainsAnyExceptInRange('0', '9') ? Of('h', name[..dot], name[dot..]) : Of('h', name, "");
    }

    /// <summary>Reads a plain account, <c>DOMAIN\account</c>, a user principal name or a distinguished name.</summary>
    public static EntityName OfUser(string text)
    {
        var name = Lower(text);
        if (name.StartsWith("cn=", StringComparison.Ordinal)) name = name[3..].Split(',')[0];
        var (slash, at) = (name.LastIndexOf('\\'), name.LastIndexOf('@'));
        var (plain, realm) = slash >= 0 ? (name[(slash + 1)..], $"\\{name[..slash]}") : at > 0 ? (name[..at], name[at..]) : (name, "");
        if (plain.EndsWith('$')) return OfHost(plain);
        return at > 0 && Entity.IsCommon(plain) ? new($"u{name}") : Of('u', plain, realm); // admin@example.org is one account.
    }

    /// <summary>Reads a field of an alarm. The key is empty if the field is no address, host or account.</summary>
    public static EntityName Of(AlarmKeyField field) => Entity.Of(field)?.Entity.Kind switch
    {
        null => None,
        EntityKind.User => OfUser(field.Value),
        _ => OfHost(field.Value),
    };

    /// <summary>Returns whether a field names the same host or account as a text, in any spelling.</summary>
    public static bool Names(AlarmKeyField field, string text) => Entity.Of(field)?.Entity.Kind switch
    {
        null => false,
        EntityKind.User => OfUser(field.Value) is var user && (user.Is(OfUser(text)) || user.Is(OfHost(text))),
        _ => OfHost(field.Value).Is(OfHost(text)),
    };

    /// <summary>Returns whether both are one thing. A NetBIOS domain need not resemble the DNS domain, so they never differ.</summary>
    public bool Is(EntityName other) => !IsNone && Key == other.Key
        && (Realm.Length == 0 || other.Realm.Length == 0 || Realm[0] != other.Realm[0] || Realm == other.Realm);

    private static EntityName Of(char kind, string name, string realm) =>
        name is "" or "localsystem" or "system:anonymous" || Entity.IsCommon(name) ? None : new($"{kind}{name}", realm);

    // Other letters would depend on the runtime's Unicode version, which can differ between cores.
    private static string Lower(string text) => string.Create(text.Length, text, static (lower, text) =>
    {
        for (var i = 0; i < lower.Length; i++) lower[i] = char.IsAsciiLetterUpper(text[i]) ? (char)(text[i] | 0x20) : text[i];
    });
}
