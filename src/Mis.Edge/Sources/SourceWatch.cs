using Massif.Domain;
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

    private readonly IReadOnlyList<InputOptions> _localInputs;
    private readonly List<TenantSources> _tenants = []; // The owner is first.
    private readonly string _owner;
    private readonly EventDraft _draft = new();
    private readonly EncodedEvent _timed = new();
    private readonly Counters.Counter _known;
    private readonly Counters.Counter _silent;
    private readonly Counters.Counter _replaced;
    private Counters.Counter[] _unparsed = []; // By the number of the input.
    private volatile MetricSample[] _shares = [];
    private Instant? _full; // Since when the edge accepts nothing.

    internal SourceWatch(
        IReadOnlyList<InputOptions> inputs, ParserSet parsers, Counters counters, string owner = DomainTenant.DefaultName)
    {
        (_localInputs, _owner, Parsers) = (inputs, owner, parsers);
        Failures = new(parser => counters.Of($"massif_parser_failures_total{{parser=\"{parser}\"}}").Add());
        _tenants.Add(Own);
        _known = counters.Of("massif_sources");
        _silent = counters.Of("massif_sources_silent");
        _replaced = counters.Of("massif_sources_replaced_total");
        SetInputs(inputs, inputs, counters);
    }

    /// <summary>Gets or sets the monitor of the edge's clock, whose error must not be blamed on the sources.</summary>
    internal ClockMonitor? OwnClock { get; set; }

    internal void SetInputs(IReadOnlyList<InputOptions> inputs, IReadOnlyList<InputOptions> active, Counters counters)
    {
        foreach (var (number, input) in inputs.Index())
            Own.List.SetInput(number, input.Name, IsLive(input) && (input.Tenant ?? _owner) == _owner && active.Contains(input));
        _unparsed = [.. inputs.Select(input => counters.Of($"massif_listener_unparsed_events_total{{listener=\"{input.Name}\"}}"))];
    }

    /// <summary>Gets the sources of the edge's owner.</summary>
    public IEnumerable<Source> All => Own.List.All;

    internal TenantSources Own { get; } = new(null, new([]), null);

    /// <summary>Gets the sources of the owner, and of each served tenant.</summary>
    internal IReadOnlyList<TenantSources> Tenants => _tenants;

    /// <summary>Gets the parsers that read the lines.</summary>
    public ParserSet Parsers { get; private set; }

    /// <summary>Gets the parsers that fail, and the one that is switched off.</summary>
    public ParserFailures Failures { get; }

    /// <summary>Gets the unparsed share of the sources with the most unparsed lines, as of the last check. Thread-safe.</summary>
    public Metric UnparsedShares => Metric.Of("massif_source_unparsed_ratio", _shares);

    /// <summary>Gets when <see cref="Check"/> is due; null before the first line.</summary>
    internal Instant? NextCheck { get; private set; }

    /// <summary>Returns what the next run of the edge has to know.</summary>
    public SavedSources Save(Instant now) => Own.List.Save(now.Nanoseconds);

    /// <summary>Continues where the last run ended.</summary>
    public void Restore(SavedSources saved, Instant now) => Restore(Own, saved, now);

    internal void Restore(TenantSources tenant, SavedSources saved, Instant now)
    {
        tenant.List.Restore(saved, now.Nanoseconds);
        NextCheck = now.PlusMilliseconds(PauseMilliseconds);
    }

    /// <summary>
    /// Adds a tenant, which gets one of so many parts of the limit. It sends to its own inputs and those for agents.
    /// </summary>
    internal TenantSources Serve(string tenant, int parts)
    {
        var inputs = _localInputs.Index()
            .Where(one => one.Item.Tenant == tenant || one.Item is RelpOptions { IsForEnrolled: true }).ToList();
        var list = new SourceList(inputs.Select(one => (one.Item.Name, IsLive(one.Item))), SourceList.SourcesMax / parts);
        _tenants.Add(new(tenant, list, [.. inputs.Select(one => one.Index)]));
        return _tenants[^1];
    }

    /// <summary>Reads the next messages with other parsers. Sources whose parser has changed are recognised again.</summary>
    internal void ChangeParsers(ParserChange change)
    {
        Parsers = change.Parsers;
        foreach (var parser in change.Names) Failures.Forget(parser);
        foreach (var tenant in _tenants) tenant.List.ForgetDatasets(change.Datasets);
    }

    /// <summary>Fills the draft from one message. If a parser has an error, the message is read without it.</summary>
    internal void Translate(ReadOnlySpan<byte> message, in ReceiveContext context, EventDraft draft, EventFlags flags) =>
        Parsers.Translator.TranslateDespiteFailures(message, context, draft, flags);

    /// <summary>Decides when an event happened. True if it is replaced by a copy, which is valid until the next call.</summary>
    internal bool DecideTime(TenantSources tenant, ref EncodedEvent one, in EventView view, int input, in ReceiveContext context)
    {
        if (!tenant.List.Clocks.TryDecide(view, tenant.NumberOf(input), context, out var decision, OwnClock?.Error ?? 0)) return false;
        one.CopyTo(_draft);
        decision.WriteTo(_draft);
        _timed.Set(_draft);
        one = _timed;
        return true;
    }

    /// <summary>Adds an event to its source, and returns the source.</summary>
    internal Source Take(TenantSources tenant, EncodedEvent one, in EventView view, int input,
        in ReceiveContext context, Instant now)
    {
        NextCheck ??= now.PlusMilliseconds(PauseMilliseconds);
        var key = new SourceKey(
            tenant.NumberOf(input),
            context.PeerAddress.GetValueOrDefault(),
            context.Known is { } known ? known.Origin.Span : default,
            view.Stored(EventField.Host),
            view.Stored(EventField.App));
        var isUnparsed = one.ParserName is null && one.Dataset == Datasets.Generic;
        var source = tenant.List.Add(key, isUnparsed ? null : one.Dataset, now.Nanoseconds, context.Trusted.Nanoseconds);
        source.NoteAudit(one.Dataset, view);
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
            foreach (var tenant in _tenants) tenant.List.Skip(now.Nanoseconds - since.Nanoseconds);
            _full = null;
        }
    }

    /// <summary>Returns what has to be reported as events.</summary>
    internal IReadOnlyList<SourceReport> Check(Instant now, long trusted)
    {
        NextCheck = now.PlusMilliseconds(PauseMilliseconds);
        if (_full is not null) return [];
        var reports = _tenants.SelectMany(tenant => tenant.Check(now, trusted)).ToList();
        _known.Value = _tenants.Sum(tenant => tenant.List.Count);
        _silent.Value = _tenants.Sum(tenant => tenant.List.Silent);
        _replaced.Value = _tenants.Sum(tenant => tenant.List.Replaced + tenant.List.Clocks.Replaced);
        _shares =
        [
            .. All.Where(source => source.Unparsed.Total > 0).OrderByDescending(source => source.Unparsed.Total).Take(SeriesMax)
                .Select(SeriesOf).DistinctBy(series => string.Join('\0', series.Labels)), // Invalid UTF-8 can make two names equal.
        ];
        return [.. reports, .. Failures.TakeReports(now.Nanoseconds).Select(SourceReport.Of)];
    }

    private static bool IsLive(InputOptions input) => input.Messages.Mode == InputMode.Live && !input.IsOccasional;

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
