using System.CommandLine;
using System.Text.Json.Nodes;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary>The edge's valid signature of the container record in a proof.</summary>
/// <param name="Record">The record.</param>
/// <param name="IsPinned">Whether the user has supplied the key. Otherwise only the record itself says whose key it is.</param>
internal sealed record EdgeSignature(ContainerRecord Record, bool IsPinned)
{
    /// <summary>Gets the lines for the output.</summary>
    public IEnumerable<string> Lines =>
    [
        $"signed by    {Record.Edge}, key {Record.Key}",
        IsPinned
            ? "             This is the key of --edge-key."
            : "             The record itself names this key. Compare it with the edge's signature_key, or use --edge-key.",
        // The signature covers only the record, not the other fields of its event.
        $"signed text  {Rfc3339.ToString(Record.Time)} {Record.Type} {Record.Name ?? Record.Input}: {Record.Describe()}",
    ];

    /// <summary>Creates the option that pins the key.</summary>
    public static Option<string?> KeyOption() => new("--edge-key")
    {
        Description = "Require a container record that was signed with this key: the edge's signature_key in domain.yaml.",
        HelpName = "KEY",
    };

    /// <summary>Checks the signature; null if the entry is not a container record and no key is pinned.</summary>
    /// <exception cref="FormatException">It is not valid; the message says why.</exception>
    public static EdgeSignature? Check(ProvenEntry entry, string? pinned)
    {
        var record = entry.Kind == LeafKind.Event ? RecordEvent.Read(entry.Content) : null;
        if (pinned is null) return record is null ? null : new(record, IsPinned: false);
        if (record is null) throw new FormatException("--edge-key was given, but the proof is not of a signed container record");
        return record.Key == pinned.Trim()
            ? new(record, IsPinned: true)
            : throw new FormatException($"the record was signed with the key {record.Key}, not with that of --edge-key");
    }

    /// <summary>Returns the object for <c>--json</c>.</summary>
    public JsonObject ToJson() => new() { ["edge"] = Record.Edge, ["key"] = Record.Key, ["key_pinned"] = IsPinned };
}
