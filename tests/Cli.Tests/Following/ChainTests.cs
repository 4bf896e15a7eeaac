using Massif.Domain;
using Massif.Ledger;

namespace Massif.Cli.Tests;

/// <summary>The files of a domain with wardens. Founding it signs every file of the program, so the tests share it.</summary>
public sealed class RenewingDomain : IAsyncLifetime
{
    internal LiveDomain Domain { get; } = Found();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await Domain.DisposeAsync();

    internal static LiveDomain Found() => new(options => options with { Replicas = 6, Recovering = 1, Relays = 2 });
}

/// <summary>Which descriptions, proposals and policies count after renewals. No node runs.</summary>
public sealed class ChainTests(RenewingDomain shared) : IClassFixture<RenewingDomain>, IDisposable
{
    private KeyRing Keys { get; } = new(shared.Domain);

    private DomainDescription First => shared.Domain.Description;

    public void Dispose() => Keys.Dispose();

    [Fact]
    public void A_branch_with_valid_signatures_from_f_addresses_is_ignored()
    {
        var branch = Page("core1", Keys.Renew("core1")) with { Key = First.Replicas[0].PublicKey };
        Keys.Current = First;
        var (chain, edge) = (Round(), new EpochFollower(First, First.Edges[0].Index));
        Assert.Empty(edge.Add(branch));
        Assert.Empty(edge.Add(branch));
        Assert.Empty(edge.Add(Page("relay1", branch.Descriptions[0])));
        Assert.Empty(edge.Add(Page("core2", chain)));
        Assert.Equal(chain, edge.Add(Page("core3", chain)));
    }

    [Fact]
    public void Unknown_keys_need_end_signatures_and_one_intact_copy_is_enough()
    {
        var chain = Round();
        SignedText[] unended = [.. chain.Select(one => one with { Ends = [.. one.Ends.Take(3)] })];
        SignedText[] unpermitted = [.. chain.Select(one => one with { Approvals = [] })];
        Assert.Empty(DescriptionChain.Follow(First, [Page("core1", unended), Page("core2", unended), Page("core3", unpermitted)]));
        Assert.Equal(6, DescriptionChain.Follow(First, [Page("core1", unpermitted), Page("core2", chain)]).Count);
        Assert.Equal(6, DescriptionChain.Follow(First, [Page("relay1", unended), Page("relay2", chain)]).Count);
    }

    [Fact]
    public void A_new_core_keeps_no_false_end_signatures()
    {
        var real = Keys.Renew("core1");
        var spoiled = Page("core2", real with { Ends = [.. real.Ends.Select(end => end with { Signature = new byte[64] })] });
        Assert.Null(ChainCopy.Merge([spoiled], 1, 1, First));
        Assert.Equal(real.ToFile(), ChainCopy.Merge([spoiled, Page("core3", real)], 1, 1, First)!.ToFile());
        Assert.Equal(real.ToFile(), ChainCopy.Merge([spoiled, Page("core3", real), Page("core4", real)], 1, 1, null)!.ToFile());
    }

    [Fact]
    public void A_proposal_outlasts_a_round_of_renewals_but_no_rotation()
    {
        using var second = NodeKeys.Create();
        var shared = DomainEdit.Next(First, [.. First.Operators, new DomainOperator("bob", OperatorRole.Admin, second.Public.Signature)]);
        var domain = Keys.Current = DomainDescription.Parse(DomainText.Of(shared) + "approvals: {rules: {admins: 2}}\n").Domain!;
        var rules = Propose(DecisionKind.Rules);
        Round();
        Assert.Equal(RejectionCodes.NeedsApproval, rules.Verify(Keys.Current)?.Code);
        rules = ApprovalSignatures.Add(Keys.Current, rules, "bob", second.Signature);
        Assert.Null(rules.Verify(Keys.Current));
        Assert.Equal(RejectionCodes.Unauthenticated, (rules with { Epoch = rules.Epoch + 1 }).Verify(Keys.Current)?.Code);
        Assert.Equal(RejectionCodes.WrongEpoch, Propose(DecisionKind.Domain).Verify(Keys.Current)?.Code);
        Keys.Current = DomainEdit.Next(domain, domain.Nodes);
        Keys.Renew("core1");
        Assert.Equal(RejectionCodes.WrongEpoch, rules.Verify(Keys.Current)?.Code);

        SignedText Propose(string kind) =>
            SignedText.Propose(domain, kind, "operator", Keys.In("clients/operator"), DateTimeOffset.UtcNow, "x");
    }

    [Fact]
    public async Task A_directory_that_catches_up_never_sets_a_copy_back()
    {
        await using var own = RenewingDomain.Found(); // This test changes the files.
        using var keys = new KeyRing(own);
        var first = own.Description;
        var text = DomainText.Of(keys.Current = DomainEdit.Next(first, first.Nodes));
        var rotation = SignedText.Sign(first, DecisionKind.Domain, "operator", keys.In("clients/operator"), DateTimeOffset.UtcNow, text);
        keys.Install("core1", keys.Renew("core1"));
        new Provisioning.DomainDirectory(own.Home).Follow([DescriptionChain.Read(first, rotation)!]);
        Assert.Equal((3u, 2u), (EpochOf("core1"), EpochOf("core2")));

        uint EpochOf(string core) => DomainDescription.Load(own[core].DomainFile).Domain!.Epoch;
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public void A_policy_follows_no_chain_with_a_gap_or_too_few_signatures(int broken)
    {
        var chain = Round().ToList();
        chain[broken] = chain[broken] with { Ends = [.. chain[broken].Ends.Take(2)] };
        Assert.Contains($"the cores of epoch {broken + 1} have not signed", Error(), StringComparison.Ordinal);
        chain.RemoveAt(broken);
        Assert.Contains($"lacks the description that follows epoch {broken + 1}", Error(), StringComparison.Ordinal);

        string Error() => Assert.Throws<FormatException>(() => PolicyChain.Follow(
            DomainPolicy.TextOf(First, "log"), chain.Select(PolicyChain.LineOf), new(new("log", 1, default), []))).Message;
    }

    private SignedText[] Round() => [.. shared.Domain.Cores.Select(Keys.Renew)];

    private ChainPage Page(string from, params SignedText[] descriptions) => new(First.Find(from)!.Index, default, descriptions);
}
