using Massif.Contracts;
using Massif.Domain;

namespace Massif.Client.Tests;

/// <summary>A client reports success only for a decision that took effect, also when others decide at the same time.</summary>
public sealed class DecisionMakerTests : IAsyncLifetime, IDisposable
{
    private const string Rules = "rules: [{id: one, version: 1, title: One, where: exists source.ip, key: [source.ip]}]\n";

    private readonly NodeKeys _keys = NodeKeys.Create();
    private TestReplicas _replicas = null!;
    private VotingClient _client = null!;
    private DomainDescription _domain = null!;
    private FakeOrder _order = null!;

    public async Task InitializeAsync()
    {
        _replicas = await TestReplicas.StartAsync();
        _client = new(_replicas.Options);
    }

    public async Task DisposeAsync() => await _replicas.DisposeAsync();

    public void Dispose()
    {
        _client.Dispose();
        _keys.Dispose();
    }

    [Fact]
    public async Task Concurrent_acknowledgments_of_one_operator_all_take_effect()
    {
        Begin();
        var alarms = Enumerable.Range(1, 8).Select(number => $"{number:x32}").ToList();
        var errors = await Task.WhenAll(alarms.Select(id => MakeAsync(DecisionKind.Alarms, $"do: acknowledge\nalarms: [\"{id}\"]")));
        Assert.All(errors, Assert.Empty);
        Assert.All(alarms, id => Assert.Single(_order.Triage.Find(id)!.Notes));
    }

    [Fact]
    public async Task An_action_can_be_repeated_within_a_second()
    {
        Begin();
        foreach (var action in new[] { "close", "reopen", "close" })
            Assert.Empty(await MakeAsync(DecisionKind.Alarms, $"do: {action}\nalarms: [\"{1:x32}\"]"));
        Assert.Equal((AlarmState.Closed, 3), (_order.Triage.Find($"{1:x32}")!.State, _order.History.Count));
    }

    [Fact]
    public async Task A_change_of_users_that_loses_to_one_with_the_same_signer_and_time_is_an_error()
    {
        Begin();
        Rival(decision => decision with { Text = PeopleList.Empty.With(new("bob", PersonRole.Viewer)) });
        Assert.NotEmpty(await MakeAsync(DecisionKind.People, PeopleList.Empty.With(new("carl", PersonRole.Viewer))));
        Assert.Equal("bob", Assert.Single(_order.PeopleNow.People).Name);
    }

    [Fact]
    public async Task Rules_do_not_silently_replace_a_concurrent_change()
    {
        Begin();
        var other = Rules.Replace("id: one", "id: other", StringComparison.Ordinal);
        var text = new RulesDecision(other, RulesDecision.HashOf("")).ToString();
        Rival(decision => decision with { Text = text, Time = decision.Time.AddSeconds(-1) });
        Assert.NotEmpty(await MakeAsync(DecisionKind.Rules, new RulesDecision(Rules, RulesDecision.HashOf("")).ToString()));
        Assert.Contains("id: other,", _order.Rules.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_core_cannot_confirm_a_rejected_decision()
    {
        Begin();
        _replicas.Replicas[0].Order = null; // It accepts everything, and has a receipt for everything.
        var errors = await MakeAsync(DecisionKind.Alarms, "do: unexcept\nexception: 7");
        Assert.StartsWith("core2, core3, core4: ", errors[0], StringComparison.Ordinal);
        Assert.StartsWith("core1 accepted it, so it may still take effect", errors[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_console_is_told_that_a_decision_needs_more_signatures()
    {
        var plain = _replicas.Domain.With();
        _domain = new(plain.Name, 1, 0, 0, 1, false, plain.Nodes, plain.Channels, plain.Protocol)
        {
            Operators = [new("console1", OperatorRole.Console, _keys.Public.Signature)],
            Approvals = new(new Dictionary<string, ApprovalRule> { ["users"] = new(2, 0) }),
        };
        var errors = await DecisionMaker.MakeAsync(_client, _domain, DecisionKind.People, "console1/al", _keys.Signature, "x", default);
        Assert.Contains("signatures of 2 administrators. An operator can propose", Assert.Single(errors), StringComparison.Ordinal);
    }

    private void Begin()
    {
        _domain = _replicas.Domain.With(new DomainOperator("ann", OperatorRole.Admin, _keys.Public.Signature));
        _order = new(_domain);
        foreach (var replica in _replicas.Replicas) replica.Order = _order;
    }

    /// <summary>Another process of the same operator comes just before the next decision.</summary>
    private void Rival(Func<SignedText, SignedText> from) => _order.Before = decision =>
    {
        _order.Before = null;
        var rival = from(decision);
        Assert.Null(_order.Decide(SignedText.Sign(_domain, rival.Kind, "ann", _keys.Signature, rival.Time, rival.Text).ToBytes()));
    };

    private Task<IReadOnlyList<string>> MakeAsync(string kind, string text) =>
        DecisionMaker.MakeAsync(_client, _domain, kind, "ann", _keys.Signature, text, default);
}
