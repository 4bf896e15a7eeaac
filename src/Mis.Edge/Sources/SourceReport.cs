using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Sources;

namespace Massif.Mis.Edge.Sources;

/// <summary>An event of the edge about a source or a parser.</summary>
/// <param name="Tenant">The tenant to which it goes; null for the owner of the edge.</param>
/// <param name="Action">What happened.</param>
/// <param name="Message">The same in words.</param>
internal sealed record SourceReport(string? Tenant, EventWord Action, string Message)
{
    private const int SeverityNotice = 5;
    private const long Second = 1_000_000_000;

    private static readonly EventWord SourceUnparsed = EventWord.Of("source_unparsed");
    private static readonly EventWord SourceClockWrong = EventWord.Of("source_clock_wrong");

    private (string Input, ClockReport Report)? Clock { get; init; }

    private UnparsedJump? Jump { get; init; }

    private SourceChange? Change { get; init; }

    private ParserReport? Parser { get; init; }

    public static SourceReport Of(string? tenant, SourceChange change)
    {
        var who = change.Source is { } source
            ? $"{NameOf(source)} of listener {change.Input}{AndOthers(change.Others)}"
            : string.Create(CultureInfo.InvariantCulture, $"listener {change.Input} with all its {change.Others} sources");
        var message = change.IsBack
            ? $"{who}: resumed sending after {Text(change.Silence)}"
            : $"{who}: silent for {Text(change.Silence)}; the longest previous gap was {Text(change.Pause)}";
        return new(tenant, change.IsBack ? EventActions.SourceBack : EventActions.SourceSilent, message) { Change = change };
    }

    public static SourceReport Of(string? tenant, UnparsedJump jump)
    {
        var who = $"{NameOf(jump.Source)} of listener {jump.Source.InputName}{AndOthers(jump.Others)}";
        var message = string.Create(
            CultureInfo.InvariantCulture, $"{who}: the share of unparsed lines rose from {jump.UsualPercent} % to {jump.Percent} %");
        return new(tenant, SourceUnparsed, message) { Jump = jump };
    }

    public static SourceReport Of(string? tenant, string input, ClockReport clock)
    {
        var key = clock.Host.Key;
        var who = $"{NameOf(new SourceKey(key.Input, key.Address, key.Origin, key.Host, []))} of listener {input}";
        var fault = clock.OffsetSeconds is { } seconds
            ? $"is {Text(Math.Abs(seconds) * Second)} {(seconds < 0 ? "behind" : "ahead")}"
            : "shows an impossible date";
        return new(tenant, SourceClockWrong, $"{who}{AndOthers(clock.Others)}: its clock {fault}") { Clock = (input, clock) };
    }

    public static SourceReport Of(ParserReport parser)
    {
        var leftOut = parser.WasLeftOut ? ". It was disabled for up to a minute for a sender that caused too many failures" : "";
        var lines = parser.Lines == 1 ? "1 line" : string.Create(CultureInfo.InvariantCulture, $"{parser.Lines} lines");
        var message = $"parser {parser.Parser} failed on {lines} ({parser.Reason}){leftOut}";
        return new(Tenant: null, EventActions.ParserFailed, message) { Parser = parser };
    }

    /// <summary>Adds to an event what rules and searches need.</summary>
    public void AddTo(EventDraft draft)
    {
        if (Parser is { } parser)
        {
            draft.AddAttribute("parser"u8, parser.Parser.Utf8);
            draft.AddAttribute("lines"u8, parser.Lines);
        }

        if (Clock is var (input, clock))
        {
            draft.AddAttribute("listener"u8, Encoding.UTF8.GetBytes(input));
            if (clock.OffsetSeconds is { } seconds) draft.AddAttribute("clock_offset_s"u8, seconds);
            draft.AddAttribute("other_sources"u8, clock.Others);
            AddHost(draft, clock.Host.Key);
        }

        if (Jump is { } jump)
        {
            draft.AddAttribute("listener"u8, Encoding.UTF8.GetBytes(jump.Source.InputName));
            draft.AddAttribute("unparsed_percent"u8, jump.Percent);
            draft.AddAttribute("usual_unparsed_percent"u8, jump.UsualPercent);
            draft.AddAttribute("other_sources"u8, jump.Others);
            AddName(draft, jump.Source);
        }

        if (Change is not { } change) return;
        if (change.IsBack) draft.Severity = SeverityNotice;
        draft.AddAttribute("listener"u8, Encoding.UTF8.GetBytes(change.Input));
        draft.AddAttribute("silent_s"u8, change.Silence / Second);
        draft.AddAttribute("usual_pause_s"u8, change.Pause / Second);
        draft.AddAttribute("other_sources"u8, change.Others);
        if (change.Source is { } source) AddName(draft, source);
    }

    /// <summary>Adds who a source is to an event.</summary>
    public static void AddName(EventDraft draft, Source source)
    {
        var key = source.Name.Key;
        AddHost(draft, key);
        if (!key.Application.IsEmpty) draft.AddAttribute("application"u8, key.Application);
        if (!key.Origin.IsEmpty) draft.AddAttribute("origin"u8, key.Origin);
        draft.AddAttribute("source_dataset"u8, source.Dataset.Utf8);
    }

    /// <summary>Returns who a source is, in words.</summary>
    public static string NameOf(Source source) => NameOf(source.Name.Key);

    private static void AddHost(EventDraft draft, in SourceKey key)
    {
        if (!key.Host.IsEmpty) draft.SetText(EventField.Host, key.Host); // Rules count by it.
        if (key.Address != default) draft.SetAddress(EventField.PeerAddress, key.Address);
    }

    private static string NameOf(in SourceKey key)
    {
        var host = EventText.Printable(key.Host);
        var address = key.Address == default ? EventText.Printable(key.Origin) : key.Address.ToString();
        var where = (host.Length, address.Length) switch
        {
            (0, _) => address,
            (_, 0) => host,
            _ => $"{host} ({address})",
        };
        return key.Application.IsEmpty ? where : $"{EventText.Printable(key.Application)} on {where}";
    }

    private static string AndOthers(int count) => count switch
    {
        0 => "",
        1 => " and 1 other source",
        _ => string.Create(CultureInfo.InvariantCulture, $" and {count} other sources"),
    };

    private static string Text(long nanoseconds)
    {
        var time = TimeSpan.FromSeconds(nanoseconds / Second);
        return time switch
        {
            { TotalMinutes: < 2 } => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0} s"),
            { TotalHours: < 2 } => string.Create(CultureInfo.InvariantCulture, $"{time.TotalMinutes:0} min"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{time.TotalHours:0.0} h"),
        };
    }
}
