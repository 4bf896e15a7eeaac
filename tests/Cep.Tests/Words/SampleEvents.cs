using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Tests;

/// <summary>Asks whether a search, and the rule with the same text, find one event.</summary>
internal static class SampleEvents
{
    /// <summary>Returns a batch with one event. Each value is <c>NAME=TEXT</c>, for a text field of the schema or else a label.</summary>
    public static byte[] Of(string line, params string[] values)
    {
        var draft = new EventDraft();
        draft.Reset(Encoding.UTF8.GetBytes(line));
        draft.SetText(EventField.Host, "web-1"u8);
        foreach (var (name, text) in values.Select(value => value.Split('=', 2)).Select(pair => (pair[0], Encoding.UTF8.GetBytes(pair[1]))))
        {
            if (name == "event.dataset") draft.Dataset = EventWord.Of(Encoding.UTF8.GetString(text));
            else if (!FieldNames.TryParse(name, out var field)) draft.AddAttribute(Encoding.UTF8.GetBytes(name), text);
            else if (IpAddress.TryParse(text, out var address)) draft.SetAddress(field, address);
            else draft.SetText(field, text);
        }

        var builder = new BatchBuilder();
        Assert.True(builder.TryAdd(draft));
        return builder.Build();
    }

    public static bool Finds(string typed, byte[] payload, Dialect dialect = Dialect.Decoded)
    {
        Assert.True(UserSearch.TryRead(typed, out var condition, out var error, dialect), error);
        Assert.True(EventFilter.TryParseSearch(condition, out var filter, out error, dialect), error);
        Assert.True(BatchReader.TryOpen(payload, out var batch, out _));
        var isFound = filter.Holds(batch[0]);

        var rule = TestBatches.Rule(1) with { Where = typed, Key = ["host.name"] };
        Assert.True(RuleSet.TryCreate([rule], out var rules, out var errors, dialect: dialect), string.Join("; ", errors));
        Assert.Equal(isFound ? 1 : 0, AlarmsOf(rules, payload).Count);
        return isFound;
    }

    public static List<Alarm> AlarmsOf(RuleSet rules, byte[] payload)
    {
        var raised = new Raised();
        var engine = new CorrelationEngine(rules) { Matcher = { HasFuel = rules.Dialect == Dialect.Decoded } };
        engine.OnBatch(TestBatches.Edge, engine.LastSeqOf(TestBatches.Edge) + 1, payload, raised);
        return raised;
    }

    private sealed class Raised : List<Alarm>, ICorrelationOutput
    {
        public void OnAlarm(Alarm alarm) => Add(alarm);
    }
}
