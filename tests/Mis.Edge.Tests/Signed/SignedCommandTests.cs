using System.Text;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Inputs;
using Massif.Reb.Wire;
using static Massif.Mis.Edge.Tests.Signed.CommandedAgent;

namespace Massif.Mis.Edge.Tests.Signed;

/// <summary>The rules K6 and K10 to K13 of docs/internals/protocols/commands.md at an agent, whose edge may be compromised.</summary>
public sealed class SignedCommandTests : IDisposable
{
    private readonly CommandedAgent _agent = new();

    private bool IsOn => _agent.Demands.IsOn("debug");

    [Theory]
    [InlineData("web1", true)]
    [InlineData("*", true)]
    [InlineData("web2", false)]
    [InlineData("", false)]
    public void K10_a_detail_is_on_only_at_the_agents_that_it_names_and_until_it_expires(string agent, bool isOn)
    {
        _agent.Respond(_agent.Sign(State(1, _agent.Command(CommandVerb.Detail, "debug", agent.Length == 0 ? null : agent))));
        _agent.Restart();
        _agent.Pass(599);
        Assert.Equal(isOn, IsOn);
        _agent.Pass(1);
        Assert.False(IsOn);
        Assert.Equal(isOn, _agent.Reports.Count > 0);
    }

    [Fact]
    public void K10_a_name_that_the_configuration_lacks_is_refused()
    {
        _agent.Respond(_agent.Sign(State(1, _agent.Command(CommandVerb.Collect, "shell"))));
        Assert.Equal(
            ["(collect shell on web1) refused: this agent has no collection \"shell\"; its agent.yaml defines ports"], _agent.Reports);
    }

    [Fact]
    public void K11_each_command_runs_a_collection_once_and_runs_do_not_overlap()
    {
        var requests = _agent.Demands.Inputs.RequestsFor("ports").Reader;
        var state = State(1, _agent.Command(CommandVerb.Collect, "ports"), _agent.Command(CommandVerb.Collect, "ports", "*"));
        _agent.Respond(_agent.Sign(state));
        var runs = new List<ulong>();
        while (runs.Count < 3 && requests.TryRead(out var command))
        {
            runs.Add(command);
            _agent.Respond(_agent.Sign(state.With(1, 1 + runs.Count, new(false, [_agent.Deny("198.51.100.7")], []))));
            Assert.Equal(0, requests.Count);
            _agent.Post(new CollectionResult("ports", command, HasSucceeded: true, "1 line collected"));
        }

        Assert.Equal([1ul, 2ul], runs.Order());
        Assert.Contains("(collect ports on web1) completed: 1 line collected", _agent.Reports);
    }

    [Theory]
    [InlineData("own_key")]
    [InlineData("one_core_twice")]
    [InlineData("one_core_under_two_names")]
    [InlineData("unknown_core")]
    [InlineData("other_commands")]
    [InlineData("other_edge")]
    public void K12_the_edge_cannot_order_anything(string how)
    {
        var state = State(1, _agent.Command(CommandVerb.Detail, "debug"));
        var real = _agent.Sign(state);
        var (first, second) = (real.Signatures[0], real.Signatures[1]);
        var empty = _agent.Sign(State(1));
        _agent.Respond(how switch
        {
            "own_key" => real with { Signatures = [first, (second.Core, _agent.SignatureOf("edge1", state))] },
            "one_core_twice" => real with { Signatures = [first, first] },
            "one_core_under_two_names" => real with { Signatures = [first, (second.Core, first.Signature)] },
            "unknown_core" => real with { Signatures = [first, (new(9), second.Signature)] },
            "other_commands" => empty with { Offer = empty.Offer with { Change = real.Offer.Change } },
            _ => _agent.Sign(state, edge: "relay1"),
        });
        Assert.Equal((false, true), (IsOn, _agent.HasRejected));
        _agent.Respond(_agent.Sign(state with { Index = 2 }));
        Assert.Equal((true, false), (IsOn, _agent.HasRejected));
    }

    [Fact]
    public void K12_the_edge_cannot_replay_a_command_that_was_undone()
    {
        var earlier = _agent.Sign(State(1, _agent.Command(CommandVerb.Detail, "debug")));
        _agent.Respond(earlier);
        _agent.Respond(_agent.Sign(State(2)));
        _agent.Restart();
        _agent.Respond(earlier);
        Assert.False(IsOn);
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(3, false)]
    public void K13_a_description_needs_an_administrator_and_2f_plus_1_cores(int cores, bool isByAdmin)
    {
        Assert.Throws<IOException>(() => _agent.Domain.Advance(_agent.NextEpoch(cores, isByAdmin).ToFile()));
        _agent.Restart();
        Assert.Equal(1u, _agent.Domain.Current.Epoch);
    }

    [Fact]
    public void K13_only_signatures_of_the_newest_epoch_count_also_after_a_restart()
    {
        var state = State(1, _agent.Command(CommandVerb.Detail, "debug"));
        var earlier = _agent.Sign(state);
        _agent.Domain.Advance(_agent.NextEpoch(cores: 3).ToFile());
        _agent.Respond(earlier);
        _agent.Restart();
        _agent.Respond(earlier);
        Assert.False(IsOn);
        _agent.Respond(_agent.Sign(state with { Epoch = 2 }));
        Assert.True(IsOn);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void K6_a_new_block_stays_only_if_the_edge_still_responds(bool responds)
    {
        _agent.Respond(_agent.Sign(State(1, _agent.Deny("198.51.100.7"))));
        Assert.Equal(["198.51.100.7"], _agent.Blocked);
        for (var second = 0; second < 32; second += 2)
        {
            _agent.Pass(2);
            if (responds) _agent.Respond();
        }

        Assert.Equal(responds ? 1 : 0, _agent.Blocked.Count);
    }

    [Fact]
    public void The_edge_relays_a_state_once_it_has_f_plus_1_signatures_and_first_the_epochs_that_the_agent_lacks()
    {
        var (relay, quorums) = (new CommandRelay(), _agent.Domain.Current.Quorums);
        _agent.Domain.Advance(_agent.NextEpoch(cores: 3).ToFile());
        var state = State(5, _agent.Command(CommandVerb.Detail, "debug")) with { Epoch = 2 };
        var signed = _agent.Sign(state);
        string Respond(string poll) => Encoding.Latin1.GetString(relay.Respond(Encoding.ASCII.GetBytes(poll), _agent.Descriptions).Span);
        foreach (var (core, signature) in signed.Signatures)
        {
            Assert.Equal("200 unchanged", Respond("2 0 0"));
            relay.Add(core, signed.Offer, signature, state, quorums);
        }

        Assert.Equal("200 unchanged", Respond("2 2 5"));
        Assert.StartsWith("200 domain\n", Respond("1 1 9"), StringComparison.Ordinal);
        Assert.Contains("install the current domain.yaml", Respond("0 0 0"), StringComparison.Ordinal);
        Assert.Equal("500 malformed request", Respond("2 2 -1"));
        var bytes = Encoding.Latin1.GetBytes(Respond("2 1 9"))[CommandPoll.State.Length..];
        Assert.All(Enumerable.Range(0, bytes.Length), length => Assert.Null(CommandCertificate.Read(bytes.AsSpan(0, length))));
        _agent.Respond(CommandCertificate.Read(bytes));
        Assert.True(IsOn);
    }

    public void Dispose() => _agent.Dispose();
}
