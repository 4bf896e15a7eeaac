using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using static Massif.Contracts.TopicAction;

namespace Massif.Compatibility.Recorder;

/// <summary>The broker's table, the messages that it admits, and the settings of channels.</summary>
internal static class TopicScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        string Topics(params TopicEdit[] edits) => new TopicDecision([], edits).ToString();
        Publish(s);
        s.Apply("ann", "topics", new TopicDecision(
            [new(Add, "alice", new('a', 64)), new(Add, "bob", CertificateKeySha256: new('b', 64)), new(Add, "carol")],
            [
                new(Add, "plant/#", ["alice"], ["bob"], KeepSeconds: 60, Queue: 10),
                new(Add, "local", ["alice"], ["bob"], Edges: ["edge1"]),
                new(Add, "crash", ["alice"], ["bob"], Order: TopicOrder.None, Tolerate: TopicTolerance.Crash),
                new(Add, "h\u00e4sh", ["alice"], Channel: "urgent", Protect: TopicProtection.Hash),
                new(Add, Topic.Alarms, Subscribe: ["bob"]),
            ]).ToString());
        Publish(s);
        s.Apply("bob", "topics", Topics(new TopicEdit(Revoke, "plant/#", ["alice"])));
        Publish(s);
        s.Restore();
        s.Cut("the grace period ends", 10);
        Publish(s);
        s.Apply("ann", "topics", new TopicDecision([new(Remove, "carol")], [new(Set, "local", Queue: 5), new(Remove, "crash")]).ToString());
        s.Apply("ann", "topics", Topics(new TopicEdit(Grant, "local", ["bob"])));
        TopicEdit[] invalid =
        [
            new(Add, "local"), new(Add, "plant/level"), new(Add, "$own"), new(Add, "a/#/b"), new(Remove, "unknown"),
            new(Add, "a", ["nobody"]), new(Add, "a", Channel: "unknown"), new(Add, "a", ["alice"], Protect: TopicProtection.Signature),
        ];
        foreach (var edit in invalid) s.Reject("ann", "topics", Topics(edit));
        s.Reject("ann", "topics", new TopicDecision([new(Add, "dave")], [], Replaces: 1).ToString());

        var channels = s.Domain.Channels.Select(channel => channel with { Ledger = true, DeadlineMilliseconds = 1_000 });
        s.Change(DomainEdit.Next(s.Domain, [.. channels]));
        Publish(s);
        s.Cut("late events", 1, () => s.Batch(s.FailedLogins(["203.0.113.1"]).Select(draft =>
        {
            draft.TimeObserved -= 60_000_000_000;
            return draft;
        })));
        s.Cut("the block closes", 3);
        RetainedMessages(s);
    }

    private static void RetainedMessages(Scenario s)
    {
        s.Apply("ann", "topics", new TopicDecision([], [new(Add, "state/#", ["alice"], ["bob"])]).ToString());
        Retain(s, "state/gate", "alice", "open");
        Retain(s, "state/gate", "alice", "closed");
        Retain(s, "state/gate", "bob", "may not publish");
        Retain(s, "state/pump", "alice", "on", "{\"expiry_seconds\":60}");
        Retain(s, "state/valve", "alice", "half");
        s.Restore();
        Retain(s, "state/valve", "alice", "");
        s.Cut("a retained message expires", 120);
        s.Apply("ann", "topics", new TopicDecision([], [new(Remove, "state/#")]).ToString());
        s.Cut("the grace period ends", 10);
    }

    private static void Retain(Scenario s, string topic, string client, string payload, string properties = "")
    {
        var draft = new EventDraft();
        draft.Reset(Encoding.UTF8.GetBytes(payload));
        draft.TimeObserved = s.Time;
        TopicEvent.Mark(draft, new PublishedMessage
        {
            Topic = Encoding.UTF8.GetBytes(topic), Client = Encoding.UTF8.GetBytes(client), ClientId = "id"u8, Address = new byte[4],
            Retain = true, Properties = Encoding.UTF8.GetBytes(properties),
        });
        s.Cut($"{client} retains \"{payload}\" on {topic}", 1, () => s.Batch([draft]));
    }

    private static void Publish(Scenario s) => s.Cut("messages", 1, () =>
    {
        var messages =
            from topic in new[] { "plant/level", "local", "crash", "unknown" }
            from client in new[] { "alice", "bob" }
            select Message(s, topic, client);
        s.Batch(messages, "edge1");
        s.Batch(messages, "edge2");
    });

    private static EventDraft Message(Scenario s, string topic, string client)
    {
        var draft = new EventDraft();
        draft.Reset("{\"level\":7}"u8);
        draft.TimeObserved = s.Time;
        TopicEvent.Mark(draft, new PublishedMessage
        {
            Topic = Encoding.UTF8.GetBytes(topic), Client = Encoding.UTF8.GetBytes(client), ClientId = "id"u8, Address = new byte[4],
        });
        return draft;
    }
}
