using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Domain.Tests.Commands;

/// <summary>What people order of edges, as a text that they sign.</summary>
public sealed class CommandRequestTests
{
    private const string Id = "00c0ffee12345678";
    private static readonly IReadOnlyList<AddressRange> Addresses = [Range("192.0.2.7"), Range("2001:db8::/48")];

    public static TheoryData<CommandRequest, string> Requests => new()
    {
        {
            new(CommandVerb.Deny) { Addresses = Addresses, Reason = "it said: \"stop\"\n# no comment" },
            "192.0.2.7 denied at all edges for 1 h: it said: \"stop\"\n# no comment\n"
                + "2001:db8::/48 denied at all edges for 1 h: it said: \"stop\"\n# no comment"
        },
        {
            new(CommandVerb.Allow) { Addresses = [Range("10.0.0.0/8")], Edges = ["edge1", "edge2"], Length = TimeSpan.FromDays(30) },
            "10.0.0.0/8 allowed at edge1, edge2 for 30 days"
        },
        { new(CommandVerb.Undo) { Commands = [Id], Reason = "our scanner" }, $"command {Id} undone: our scanner" },
        { new(CommandVerb.Approve) { Commands = [Id] }, $"command {Id} approved" },
        {
            new(CommandVerb.Set) { Setting = "batch_ms", Value = "20", Edges = ["edge1"], Length = TimeSpan.FromMinutes(90) },
            "batch_ms set to \"20\" at edge1 for 90 min"
        },
        { new(CommandVerb.Query) { Setting = "blocks" }, "blocks queried at all edges" },
        {
            new(CommandVerb.Policy) { Policy = new([CommandClass.Network, CommandClass.Lasting], [Range("198.51.100.0/24")]) },
            "these commands need a second person: network, lasting\nnever blocked: 198.51.100.0/24"
        },
        {
            new(CommandVerb.Policy) { Policy = CommandPolicy.Default },
            "no command needs a second person\nthe policy exempts no address"
        },
    };

    [Theory]
    [MemberData(nameof(Requests))]
    public void A_request_is_read_as_it_was_written(CommandRequest request, string changes)
    {
        var errors = new ConfigErrors();
        var read = CommandRequest.Parse(request.ToString(), errors);
        Assert.True(read is not null, string.Join("; ", errors.Items));
        Assert.Equal(request.ToString(), read.ToString());
        Assert.Equal(changes, string.Join('\n', read.Changes()));
        Assert.Equal(request.Policy, read.Policy);
    }

    [Theory]
    [InlineData("do: deny", "addresses")]
    [InlineData("do: deny\naddresses: []", "addresses")]
    [InlineData("do: deny\naddresses: [example.org]", "is a host name")]
    [InlineData("do: deny\naddresses: [[1]]", "is a list")]
    [InlineData("do: deny\naddresses: [192.0.2.7]\nseconds: 9", "seconds")]
    [InlineData("do: deny\naddresses: [192.0.2.7]\nseconds: 31622401", "seconds")]
    [InlineData("do: deny\naddresses: [192.0.2.7]\nedges: [\"a b\"]", "has another form")]
    [InlineData("do: deny\naddresses: [192.0.2.7]\ncommands: [00c0ffee12345678]", "commands")]
    [InlineData("do: undo\ncommands: [00C0FFEE12345678]", "16 hex digits")]
    [InlineData("do: approve\ncommands: []", "commands")]
    [InlineData("do: set\nsetting: Batch\nvalue: 1", "setting")]
    [InlineData("do: policy\nsecond_person: [nobody]\nnever: []", "second_person")]
    [InlineData("do: shoot", "do")]
    [InlineData("", "")]
    public void An_error_is_named(string text, string expected)
    {
        var errors = new ConfigErrors();
        Assert.Null(CommandRequest.Parse(text, errors));
        Assert.Contains(errors.Items, error => error.ToString().Contains(expected, StringComparison.Ordinal));
    }

    [Fact]
    public void A_reason_has_a_limit()
    {
        var request = new CommandRequest(CommandVerb.Undo) { Commands = [Id], Reason = new('x', CommandRequest.TextMax) };
        Assert.NotNull(CommandRequest.Parse(request.ToString(), new()));
        Assert.Null(CommandRequest.Parse((request with { Reason = request.Reason + "x" }).ToString(), new()));
    }

    [Fact]
    public void A_command_that_is_named_twice_counts_once() =>
        Assert.Equal([Id], CommandRequest.Parse($"do: approve\ncommands: [{Id}, {Id}]", new())!.Commands);

    [Theory]
    [InlineData(CommandClass.Network, "2001:db8::/48", 60, true)]
    [InlineData(CommandClass.Network, "192.0.2.7", 60, false)]
    [InlineData(CommandClass.Lasting, "192.0.2.7", 86_400, false)]
    [InlineData(CommandClass.Lasting, "192.0.2.7", 86_401, true)]
    [InlineData(CommandClass.Setting, "192.0.2.7", 60, false)]
    [InlineData(CommandClass.All, "192.0.2.7", 60, true)]
    public void The_policy_says_what_needs_a_second_person(CommandClass kind, string address, int seconds, bool expected)
    {
        var request = new CommandRequest(CommandVerb.Deny) { Addresses = [Range(address)], Length = TimeSpan.FromSeconds(seconds) };
        Assert.Equal(expected, new CommandPolicy([kind], []).NeedsSecondPerson(request));
        Assert.False(CommandPolicy.Default.NeedsSecondPerson(request));
    }

    [Theory]
    [InlineData("192.0.2.7", null)]
    [InlineData("192.0.2.0/24", null)]
    [InlineData("192.0.2.0/23", "too large")]
    [InlineData("2001:db8::/47", "too large")]
    [InlineData("127.0.0.2", "loopback")]
    [InlineData("::1", "loopback")]
    [InlineData("fe80::1", "one link only")]
    [InlineData("255.255.255.255", "multicast and reserved")]
    [InlineData("10.9.9.9", "core1")]
    [InlineData("10.9.9.0/24", "core1")]
    [InlineData("64:ff9b::a09:909", "core1")] // 10.9.9.9 behind NAT64.
    [InlineData("64:ff9b::7f00:1", "loopback")]
    [InlineData("64:ff9b::c000:200/119", "too large")]
    [InlineData("64:ff9b::/64", "too large")]
    [InlineData("64:ff9b::c000:207", null)]
    public void What_nobody_may_block_is_refused(string address, string? reason)
    {
        using var test = new TestDomain();
        var refusal = CommandLimits.RefusalOf(Range(address), test.Describe(new() { ["core1"] = [new("10.9.9.9", 1)] }));
        if (reason is null) Assert.Null(refusal);
        else Assert.Contains(reason, refusal, StringComparison.Ordinal);
    }

    private static AddressRange Range(string text) => AddressRange.Parse(text, out _)!.Value;
}
