using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Sources;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Sources;

/// <summary>Who sends events to an edge, and whether the parsers can read them. Deterministic: time is an argument.</summary>
public sealed class SourceWatch : IParserHost
{
    /// <summary>Most memory of all sources and of one answer with them, in bytes.</summary>
    public const long MemoryBytes =
        ((long)SourceList.SourcesMax * (SourceList.SourceBytes + SourcePage.SourceBytes)) + SourcePage.SampleBytes;

    /// <summary>The maximum number of sources that have their own series in the metrics.</summary>
    public const int SeriesMax = 100;

    private const int PauseMilliseconds = 10_000;

    private readonly SourceList _list;
    private readonly Counters.Counter _known;
    private readonly Counters.Counter _silent;
    private readonly Counters.Counter _replaced;
    private Counters.Counter[] _unparsed = []; // By the number of the input.
    private readonly UnparsedJumps _jumps = new();
    private volatile MetricSample[] _shares = [];
    private Instant? _full; // Since when the edge accepts nothing.

    internal SourceWatch(IReadOnlyList<InputOptions> inputs, ParserSet parsers, Counters counters)
    {
        Parsers = parsers;
        Failures = new(parser => counters.Of($"massif_parser_failures_total{{parser=\"{parser}\"}}").Add());
        _list = new([]);
        _known = counters.Of("massif_sources");
        _silent = counters.Of("massif_sources_silent");
        _replaced = counters.Of("massif_sources_replaced_total");
        SetInputs(inputs, inputs, counters);
    }

    internal void SetInputs(IReadOnlyList<InputOptions> inputs, IReadOnlyList<InputOptions> active, Counters counters)
    {
        foreach (var (number, input) in inputs.Index())
            _list.SetInput(number, input.Name, input.Messages.Mode == InputMode.Live && !input.IsOccasional && active.Contains(input));
        _unparsed = [.. inputs.Select(input => counters.Of($"massif_listener_unparsed_events_total{{listener=\"{input.Name}\"}}"))];
    }

    /// <summary>Gets the sources.</summary>
    public IEnumerable<Source> All => _list.All;

    /// <summary>Gets the parsers that read the lines.</summary>
    public ParserSet Parsers { get; private set; }

    /// <summary>Gets the parsers that fail, and the one that is switched off.</summary>
    public ParserFailures Failures { get; }

    /// <summary>Gets the unparsed share of the sources with the most unparsed lines, as of the last check. Thread-safe.</summary>
    public Metric UnparsedShares => Metric.Of("massif_source_unparsed_ratio", _shares);

    /// <summary>Gets when <see cref="Check"/> is due; null before the first line.</summary>
    internal Instant? NextCheck { get; private set; }

    /// <summary>Returns what the next run of the edge has to know.</summary>
    public SavedSources Save(Instant now) => _list.Save(now.Nanoseconds);

    /// <summary>Continues where the last run ended.</summary>
    public void Restore(SavedSources saved, Instant now)
    {
        _list.Restore(saved, now.Nanoseconds);
        NextCheck = now.PlusMilliseconds(PauseMilliseconds);
    }

    /// <summary>Reads the next messages with other parsers. Sources whose parser has changed are recognised again.</summary>
    internal void ChangeParsers(ParserChange change)
    {
        Parsers = change.Parsers;
        foreach (var parser in change.Names) Failures.Forget(parser);
        _list.ForgetDatasets(change.Datasets);
    }

    /// <summary>Fills the draft from one message. If a parser has an error, the message is read without it.</summary>
    internal void Translate(ReadOnlySpan<byte> message, in ReceiveContext context, EventDraft draft, EventFlags flags) =>
        Parsers.Translator.TranslateDespiteFailures(message, context, draft, flags);

    /// <summary>Adds an event to its source, and returns the source.</summary>
    internal Source Take(EncodedEvent one, in EventView view, int input, in ReceiveContext context, Instant now)
    {
        NextCheck ??= now.PlusMilliseconds(PauseMilliseconds);
        var key = new SourceKey(
            input,
            context.PeerAddress.GetValueOrDefault(),
            context.Known is { } known ? known.Origin.Span : default,
            view.Stored(EventField.Host),
            view.Stored(EventField.App));
        var isUnparsed = one.ParserName is null && one.Dataset == Datasets.Generic;
        var source = _list.Add(key, isUnparsed ? null : one.Dataset, now.Nanoseconds, context.Trusted.Nanoseconds);
        if (!isUnparsed) return source;
        _unparsed[input].Add();
        source.OfferSample(view.Raw, now.Nanoseconds);
        return source;
    }

    /// <summary>Notes whether the edge accepts input. While it does not, no source is silent.</summary>
    internal void Listen(bool accepts, Instant now)
    {
        if (!accepts) _full ??= now;
        else if (_full is { } since)
        {
            _list.Skip(now.Nanoseconds - since.Nanoseconds);
            _full = null;
        }
    }

    /// <summary>Returns what has to be reported as events.</summary>
    internal IReadOnlyList<SourceReport> Check(Instant now, long trusted)
    {
        NextCheck = now.PlusMilliseconds(PauseMilliseconds);
        if (_full is not null) return [];
        var changes = _list.Check(now.Nanoseconds, trusted);
        (_known.Value, _silent.Value, _replaced.Value) = (_list.Count, _list.Silent, _list.Replaced);
        _shares =
        [
            .. All.Where(source => source.Unparsed.Total > 0).OrderByDescending(source => source.Unparsed.Total).Take(SeriesMax)
                .Select(SeriesOf).DistinctBy(series => string.Join('\0', series.Labels)), // Invalid UTF-8 can make two names equal.
        ];
        return
        [
            .. changes.Select(SourceReport.Of),
            .. _jumps.Take(All, now.Nanoseconds).Select(SourceReport.Of),
            .. Failures.TakeReports(now.Nanoseconds).Select(SourceReport.Of),
        ];
    }

    private static MetricSample SeriesOf(Source source)
    {
        var key = source.Name.Key;
        return new(
            source.UnparsedPercent / 100.0,
            new("listener", source.InputName),
            new("address", key.Address == default ? "" : key.Address.ToString()),
            new("origin", EventText.Printable(key.Origin)),
            new("host", EventText.Printable(key.Host)),
            new("application", EventText.Printable(key.Application)));
    }
}
