namespace Massif.Simulation.Tests.Mutants;

/// <summary>Violations of the broker's rules, each detected by the scenario or by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class BrokerMutants
{
    private const string Topics = "Replicated/Topics/AgreedTopics.cs", Relay = "Mis.Core/Topics/TopicProtocol.cs";
    private const string Grace = "AgreedTopicsTests.A_revoked_right_lasts_ten_seconds";
    private const string Intake = "Broker/Cores/FeedIntake.cs";

    internal static readonly Mutant[] Mutants =
    [
        Simulated("Any edge passes on messages (B1)", Topics, "topic.Edges.Contains(edge)", "true", "OnlyPublished"),
        Named("A message inherits the right of the previous client (B1)", Topics, " || !message.Client.SequenceEqual(last.Client)", "",
            "AgreedTopicsTests.Each_message_of_a_batch_needs_the_right_to_its_topic"),
        Named("A broker gets all of a mixed batch (B1)", "Mis.Core/Feeds/ItemMaker.cs", "== entry.Events", "> 0",
            "BrokerItemTests.A_mixed_batch_leaks_no_other_event"),
        Named("A revocation has no grace period (B2)", Topics, "time + GraceNanoseconds", "time", $"{Grace} false"),
        Named("A restored grace period never ends (B2)", Topics, "{one.Value}", "{long.MaxValue}", $"{Grace} true"),
        Simulated("The table of one replica is adopted (B3)", "Broker/Cores/TableVote.cs", "Quorums.OneCorrect", "Quorums.Faults",
            "OnlyPublished|Revocation"),
        Named("Messages pass a table that the broker lacks (B4)", Intake, " && next.Version <= _context.Table.Version", "",
            "SubscribeTests.Messages_wait_for_the_table_that_was_decided_before_them"),
        Named("A position is acknowledged before the sync (B4)", Intake, "if (!_isUnsynced && _syncing.Count == 0) ", "",
            "SubscribeTests.A_position_is_acknowledged_only_when_it_is_durable"),
        Simulated("The right to subscribe is not checked at delivery (B5)", "Broker/Sessions/SubscriptionSet.cs",
            "context.Table.MaySubscribe(topic, client)", "true", "Revocation"),
        Simulated("A broker trusts the replica's check of the publisher (B6)", "Broker/Cores/DirectIntake.cs",
            "if (IsAllowed(message))", "if (true)", "OnlyPublished"),
        Named("A replica relays messages of any class (B6)", Relay, "is { Tolerate: TopicTolerance.Crash }", "is not null",
            "TopicProtocolTests.A_frame_with_one_forbidden_message_is_not_relayed local alice"),
        Simulated("The subscriber's gateway does not verify hashes (B7)", "Broker/Queues/MessageBlock.cs",
            "if (error is not null) properties = null;", "", "OnlyPublished"),
        Named("Files are deleted before sessions count their losses (B8)", "Broker/Sessions/Retention.cs",
            "if (!Discard(lane, end, ref budget)) return true;", "", "LossTests.Messages_in_deleted_files_are_counted_exactly"),
        Simulated("A register's cursor passes unacknowledged messages (B9)", "Broker/Sessions/Session.cs",
            "return sent.Before;", "break;", "SameSequence"),
        Simulated("PUBACK does not wait for the edge (B10)", "Broker/Clients/Publisher.cs", " && next.Bundle <= outbox.Durable", "",
            "Progress"),
        Simulated("Every urgent message overtakes (B11)", "Broker/Clients/Delivery.cs", "!= TopicOrder.Total", "!= TopicOrder.None",
            "SameSequence"),
    ];

    private static readonly Dictionary<string, NamedTests> Classes = new()
    {
        ["AgreedTopicsTests"] = new("Topics.Agreed.AgreedTopicsTests", "tests/Mis.Core.Tests/Topics/Agreed", "Replicated", "Mis.Core"),
        ["LossTests"] = new("Host.LossTests", "tests/Broker.Tests/Host", "Broker"),
        ["SubscribeTests"] = new("Host.SubscribeTests", "tests/Broker.Tests/Host", "Broker"),
        ["BrokerItemTests"] = new("Topics.BrokerItemTests", "tests/Mis.Core.Tests/Topics", "Mis.Core"),
        ["TopicProtocolTests"] = new("Topics.TopicProtocolTests", "tests/Mis.Core.Tests/Topics", "Mis.Core"),
    };

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Each_mutant_is_detected(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        if (mutant.KilledBy.Split('.') is [var tests, var test]) Classes[tests].Check(mutant with { KilledBy = test });
        else await Killing.CheckAsync(mutant);
    }

    private static Mutant Named(string name, string file, string find, string replace, string test) =>
        new(name, $"src/{file}", find, replace, Replicas: 4, KilledBy: test);

    private static Mutant Simulated(string name, string file, string find, string replace, string property) =>
        new(name, $"src/{file}", find, replace, Replicas: 4, KilledBy: property, Seeds: 30, Scenario: nameof(Scenario.Broker));
}
