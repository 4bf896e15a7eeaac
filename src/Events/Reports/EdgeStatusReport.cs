using System.Text;

namespace Massif.Events;

/// <summary>The state of one machine of an edge, as an event. A machine with several members sends one event for each.</summary>
/// <param name="Machine">1 or 2 for a paired edge, otherwise 0.</param>
/// <param name="PairError">Why this machine does not work together with the other one; empty if it does.</param>
/// <param name="Members">The number of its members.</param>
public sealed record EdgeStatusReport(long Machine, string PairError, long Members)
{
    /// <summary>The most members that are reported, including rejected ones.</summary>
    public const int MembersMax = 128;

    /// <summary>How a core's warning about <see cref="GeoIpError"/> begins.</summary>
    public const string GeoIpWarning = "GeoIP error at ";

    /// <summary>How a core's warning about <see cref="CollectorError"/> begins.</summary>
    public const string CollectorWarning = "collector error at ";

    private const int TextMax = 200;

    /// <summary>Gets what is wrong with a GeoIP database; empty if nothing is.</summary>
    public string GeoIpError { get; init; } = "";

    /// <summary>Gets which collectors fail or are behind, and why; empty if none is.</summary>
    public string CollectorError { get; init; } = "";

    /// <summary>Gets the position of the member that this event describes.</summary>
    public long Index { get; init; }

    /// <summary>Gets the member's ID.</summary>
    public string Id { get; init; } = "";

    /// <summary>Gets the member's address.</summary>
    public string Address { get; init; } = "";

    /// <summary>Gets the member's mode; empty if it is rejected.</summary>
    public string Mode { get; init; } = "";

    /// <summary>Gets why the member is unavailable; empty if it is healthy.</summary>
    public string Error { get; init; } = "";

    /// <summary>Gets the member's load in percent.</summary>
    public long Load { get; init; }

    /// <summary>Gets the number of batches that the member has parsed.</summary>
    public long Batches { get; init; }

    /// <summary>Returns the report in an event; null if it has none or an invalid one. The edge may be Byzantine.</summary>
    public static EdgeStatusReport? Read(in EventView one)
    {
        if (one.Parser != EventParser.Internal || !one.Action.SequenceEqual("status_reported"u8)) return null;
        var report = new EdgeStatusReport(0, "", 0);
        for (var attributes = one.Attributes; attributes.MoveNext();)
        {
            var (number, text) = attributes.IsNumber ? (attributes.Number, "") : (0, Clean(Encoding.UTF8.GetString(attributes.Value)));
            report = Encoding.UTF8.GetString(attributes.Name) switch
            {
                "machine" => report with { Machine = number },
                "pair_trouble" => report with { PairError = text },
                "geoip_error" => report with { GeoIpError = text },
                "collector_error" => report with { CollectorError = text },
                "members" => report with { Members = number },
                "member_index" => report with { Index = number },
                "member" => report with { Id = text },
                "member_address" => report with { Address = text },
                "member_mode" => report with { Mode = text },
                "member_trouble" => report with { Error = text },
                "member_load" => report with { Load = Math.Clamp(number, 0, 100) },
                "member_batches" => report with { Batches = number },
                _ => report,
            };
        }

        return report is { Machine: >= 0 and <= 2, Members: >= 0 and <= MembersMax, Index: >= 0 and < MembersMax } ? report : null;
    }

    /// <summary>Adds the report to an event.</summary>
    public void AddTo(EventDraft draft)
    {
        draft.AddAttribute("machine"u8, Machine);
        Add(draft, "pair_trouble"u8, PairError);
        Add(draft, "geoip_error"u8, GeoIpError);
        Add(draft, "collector_error"u8, CollectorError);
        draft.AddAttribute("members"u8, Members);
        if (Members == 0) return;
        draft.AddAttribute("member_index"u8, Index);
        Add(draft, "member"u8, Id);
        Add(draft, "member_address"u8, Address);
        Add(draft, "member_mode"u8, Mode);
        Add(draft, "member_trouble"u8, Error);
        draft.AddAttribute("member_load"u8, Load);
        draft.AddAttribute("member_batches"u8, Batches);
    }

    private static void Add(EventDraft draft, ReadOnlySpan<byte> name, string text)
    {
        if (text.Length > 0) draft.AddAttribute(name, Encoding.UTF8.GetBytes(Clean(text)));
    }

    private static string Clean(string text) => string.Concat(text.Take(TextMax).Select(c => char.IsControl(c) ? '?' : c));
}
