using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Tests.Decisions;

/// <summary>What a decision about rules does to the state of a rule whose title changes.</summary>
public sealed class RewordedRuleTests
{
    private const long Second = 1_000_000_000;

    private ulong _seq;

    [Theory]
    [InlineData(2, "Two", 2, true)]
    [InlineData(2, "Two", 3, false)]
    [InlineData(1, "Two", 2, false)]
    [InlineData(1, "One", 2, true)]
    public void Counts_and_open_alarms_survive_only_a_new_title_at_level_2(int level, string title, int threshold, bool survives)
    {
        var rig = new DecisionRig(level);
        Assert.Null(rig.Order(DecisionKind.Rules, "operator", RulesWith("One", 2)));
        Send(rig, "alarmed", "alarmed", "counted");
        Assert.Null(rig.Order(DecisionKind.Rules, "operator", RulesWith(title, threshold)));
        Send(rig, "alarmed", "counted");

        var revisions = rig.State.Correlation.Store.After(0, 100).Alarms.Select(stored => stored.Read())
            .Select(alarm => $"{alarm.Key[0].Value} {alarm.Count} {alarm.Title}").Order(StringComparer.Ordinal);
        string[] expected = survives ? ["alarmed 2 One", $"alarmed 3 {title}", $"counted 2 {title}"] : ["alarmed 2 One"];
        Assert.Equal(expected, revisions);
    }

    private static string RulesWith(string title, int threshold) =>
        $"rules: [{{id: one, version: 1, title: {title}, where: exists user.name, key: [user.name], threshold: {threshold}}}]";

    private void Send(DecisionRig rig, params string[] users)
    {
        var batch = new BatchBuilder();
        foreach (var user in users)
        {
            var draft = new EventDraft();
            draft.Reset("a line"u8);
            (draft.TimeObserved, draft.Count) = (rig.Second * Second, 1);
            draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes(user));
            Assert.True(batch.TryAdd(draft));
        }

        var (payload, correlation) = (batch.Build(), rig.State.Correlation);
        var instance = new InstanceId(1, new(1, StreamClass.Bulk), 7, ++_seq);
        correlation.BeginCut(++rig.Second * Second);
        correlation.Apply(new(instance, 0, payload.Length, payload.Length, Digest.Of(payload), 0, 0, Guid.Empty), payload);
        correlation.EndCut();
        for (var cut = 0; cut < 2; cut++) // Until pending revisions are due.
        {
            correlation.BeginCut((rig.Second += 5) * Second);
            correlation.EndCut();
        }
    }
}
