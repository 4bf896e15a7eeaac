using System.Text;
using Massif.Cep;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Probes;
using Massif.Reb.Protocol;
using Massif.Replicated;
using Massif.Replicated.Alarms;
using Massif.RuleFiles;

namespace Massif.RuleLanguages.Tests;

/// <summary>An alarm, with its final incident and the line that raised it.</summary>
internal sealed record DayAlarm(Alarm Alarm, AlarmId Incident, DayLine Cause)
{
    public override string ToString() =>
        $"{Cause.Time.TimeOfDay} {Incident} {Alarm.RuleId} {string.Join(' ', Alarm.Key.Select(key => key.Value))} {Cause.Actor}";
}

/// <summary>Sends lines as live events through the default parsers and probes, and the replicated state of a new domain.</summary>
internal sealed class DayRun
{
    private static readonly RuleSet Rules = RuleSet.Of(
    [
        .. Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "rules")).Order(StringComparer.Ordinal)
            .SelectMany(file => RuleFile.ParsePartial(file, File.ReadAllText(file), new())!.Rules).Select(rule => rule.Definition)
            .Where(rule => rule.Schedule is null), // There are no cores with an archive that could run a search.
    ]);

    private readonly EdgeProbes _probes = new(ProbeSet.Standard, [], "edge1", new());
    private readonly BatchBuilder _batch = new();
    private readonly BatchPacker _packer = new();
    private readonly EventDraft _draft = new();
    private readonly Dictionary<(ulong Seq, int Index), DayLine> _causes = [];
    private readonly Dictionary<string, DayLine> _byText = [];
    private readonly ReplicatedState _state;
    private ulong _seq = 1;
    private long _now;

    private DayRun(ReplicatedState state) => _state = state;

    public static List<DayAlarm> Of(IEnumerable<DayLine> lines)
    {
        using var domain = new ApiDomain();
        var state = new TestState(domain.With(), Rules).State;
        var run = new DayRun(state);
        foreach (var minute in lines.OrderBy(line => line.Time).GroupBy(line => line.Time.ToUnixTimeSeconds() / 60))
        {
            foreach (var line in minute) run.Take(line);
            run.Cut();
        }

        var (store, book) = (state.Correlation.Store, state.Get<AgreedIncidents>().Book);
        Assert.InRange(store.Count, 1, AlarmStore.PageMax);
        return
        [
            .. from alarm in store.After(0, AlarmStore.PageMax).Alarms.Select(one => one.Read()).DistinctBy(one => one.Id)
               select new DayAlarm(alarm, book.IncidentOf(alarm.Id)!.Value, run._causes[(alarm.Events[^1].Seq, alarm.Events[^1].Index)]),
        ];
    }

    private void Take(DayLine line)
    {
        _now = line.Time.ToUnixTimeSeconds() * 1_000_000_000;
        var context = new ReceiveContext { Trusted = new(_now, null, TimeQuality.Unsync, false), ReceivedWallNanoseconds = _now };
        ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(line.Text), context, _draft);
        Assert.True(_draft.Dataset.Text != "generic", line.Text);
        Add(_byText[line.Text] = line);
        _probes.Advance(new(_now));
        _probes.Take(_draft, new(_now));
        while (_probes.TryRead(_draft, context.Trusted))
        {
            for (var label = _draft.Attributes; label.MoveNext();)
                if (label.Name.SequenceEqual("last_line"u8)) Add(_byText[Encoding.UTF8.GetString(label.Value)]);
        }
    }

    private void Add(DayLine cause)
    {
        while (!_batch.TryAdd(_draft)) Cut();
        _causes[(_seq, _batch.Count - 1)] = cause;
    }

    private void Cut()
    {
        var batch = _batch.Build().ToArray();
        var payload = _packer.Pack(batch, allowsColumns: true, allowsShapes: true).ToArray();
        var instance = new InstanceId(1, new(4, StreamClass.Bulk), 7, _seq++);
        foreach (var application in _state.Applications) application.BeginCut(_now);
        foreach (var application in _state.Applications)
            application.Apply(new(instance, 0, payload.Length, batch.Length, Digest.Of(payload), 0, 0, Guid.Empty), payload);
        foreach (var application in _state.Applications) application.EndCut();
        _batch.Reset();
    }
}
