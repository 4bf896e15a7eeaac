using Massif.Configuration;
using Massif.Events;
using Massif.Query;

namespace Massif.Client.Queries;

/// <summary>Finds the event field that a user probably meant by an unknown name.</summary>
public static class FieldSuggestions
{
    private const string KeywordSuffix = ".keyword"; // The exact-match subfield in Elasticsearch.

    // Abbreviations, and the names that other log tools use. Compared without case and separators.
    private static readonly (EventField Field, string Names)[] Synonyms =
    [
        (EventField.UserName, "user usr account login targetusername"),
        (EventField.UserId, "uid"),
        (EventField.Host, "host server computer machine"),
        (EventField.App, "process program app appname application ident"),
        (EventField.ProcId, "pid procid"),
        (EventField.ProcessCommandLine, "cmd cmdline command commandline"),
        (EventField.ProcessExecutable, "exe image"),
        (EventField.SourceAddress, "ip src srcip source sourceaddress ipaddress clientip remoteip remoteaddr rhost"),
        (EventField.SourcePort, "port sport spt srcport"),
        (EventField.DestinationAddress, "dst dest dstip destip destination destinationaddress"),
        (EventField.DestinationPort, "dport dpt dstport destport"),
        (EventField.Outcome, "status result outcome"),
        (EventField.HttpStatus, "statuscode httpstatus response"),
        (EventField.HttpMethod, "method"),
        (EventField.UrlPath, "url uri path"),
        (EventField.UserAgent, "useragent"),
        (EventField.Action, "action"),
        (EventField.Category, "category"),
        (EventField.Code, "eventid"),
        (EventField.Dataset, "dataset sourcetype"),
        (EventField.Channel, "channel index"),
        (EventField.Level, "level severity"),
        (EventField.Protocol, "protocol proto"),
        (EventField.ServiceName, "service"),
        (EventField.ContainerName, "container"),
        (EventField.FilePath, "file"),
        (EventField.Flags, "tag"),
        (EventField.Message, "msg"),
        (EventField.Original, "raw"),
        (EventField.Time, "time date earliest latest"),
    ];

    private static readonly Dictionary<string, EventField> Known = FieldNames.All
        .Where(field => field != EventField.Attributes)
        .Select(field => (Name: Normalize(FieldNames.NameOf(field)), Field: field))
        .Concat(Synonyms.SelectMany(row => row.Names.Split(' ').Select(name => (Name: name, row.Field))))
        .DistinctBy(row => row.Name)
        .ToDictionary(row => row.Name, row => row.Field, StringComparer.Ordinal);

    /// <summary>Returns whether a name is that of a field, an alias, or a label's short name that is no likely typing error.</summary>
    public static bool IsUsable(string name) => FieldSyntax.IsField(FieldSyntax.Unquote(name))
        || (UserSearch.WordsOf($"{name} == x") is [{ Role: WordRole.Field } word] && word.Text == name
            && UserSearch.TryRead($"_exists_:{name}", out _, out _));

    /// <summary>Returns the field that a name abbreviates or misspells; null if none is close.</summary>
    public static EventField? Closest(string name)
    {
        if (Synonym(name) is { } field) return field;
        var typed = Normalize(name);
        // Almost any short word is one edit away from an abbreviation.
        return typed.Length > 3 && Spelling.Closest(typed, Known.Keys.Where(known => known.Length > 3)) is { } meant ? Known[meant] : null;
    }

    /// <summary>Returns the field for which this is another name, as opposed to a misspelling; null if there is none.</summary>
    private static EventField? Synonym(string name) => Known.TryGetValue(Normalize(name), out var field) ? field : null;

    /// <summary>Returns the counterpart of a nested field of Wazuh; null if there is none.</summary>
    internal static string? OfOtherTool(string name) => name.Split('.') switch
    {
        ["data", .., var last] when Synonym(last) is { } field => FieldNames.NameOf(field),
        _ => null,
    };

    private static string Normalize(string name) => string.Concat(
        (name.EndsWith(KeywordSuffix, StringComparison.Ordinal) ? name[..^KeywordSuffix.Length] : name)
            .Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));
}
