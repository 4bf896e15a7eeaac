using Massif.Cep;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Tests.Inputs;
using Massif.RuleFiles;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>Gives collected records to the parsers and to shipped rules.</summary>
internal sealed class ShippedRuleRun : ICorrelationOutput
{
    private readonly List<Alarm> _alarms = [];

    /// <summary>Returns the alarms of one rule for messages that all arrive at one time, each as "live" or "replayed".</summary>
    public static List<string> AlarmsOf(string file, string rule, MessageSink sink, DateTimeOffset arrival)
    {
        var now = (arrival - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "rules", file));
        var engine = new CorrelationEngine(RuleFile.ParsePartial(file, text, new ConfigErrors())!) { LatestTime = now };
        var context = new ReceiveContext { Trusted = new(now, 0, TimeQuality.Sync, false), ReceivedWallNanoseconds = now };
        var builder = new BatchBuilder();
        foreach (var (bytes, _, known) in sink.Messages)
        {
            var draft = new EventDraft();
            ParserSet.Standard.Translator.Translate(bytes, context with { Known = known }, draft);
            Assert.True(builder.TryAdd(draft));
        }

        var run = new ShippedRuleRun();
        engine.OnBatch(new("edge1", 0, 1), seq: 1, builder.Build(), run);
        return [.. run._alarms.Where(one => one.RuleId == rule && one.Revision == 1).Select(one => one.Replayed ? "replayed" : "live")];
    }

    public void OnAlarm(Alarm alarm) => _alarms.Add(alarm);
}
