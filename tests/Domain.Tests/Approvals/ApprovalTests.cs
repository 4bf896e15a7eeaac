namespace Massif.Domain.Tests.Approvals;

/// <summary>The checks that every node and client applies to a signed decision.</summary>
public sealed class ApprovalTests : IDisposable
{
    private const string Two = "rules: {admins: 2}";

    private readonly SharedDomain _it = new();

    public void Dispose() => _it.Dispose();

    [Theory]
    [InlineData("admins", "ann", "needs_approval")]
    [InlineData("admins", "ann+al", "ok")]
    [InlineData("admins", "ann+ann", "malformed")]
    [InlineData("admins", "guest+ann", "needs_approval")]
    [InlineData("admins", "guest+ann+al", "ok")]
    [InlineData("admins", "ann+guest", "forbidden")]
    [InlineData("admins", "console1/root+ann", "needs_approval")]
    [InlineData("organizations", "ann+al", "needs_approval")]
    [InlineData("organizations", "guest+ann+al", "needs_approval")]
    [InlineData("organisations", "ann+bob", "ok")]
    public void A_rule_counts_distinct_administrators_and_their_organizations(string what, string signers, string code)
    {
        var domain = _it.With($"rules: {{{what}: 2}}");
        Assert.Equal(code, CodeOf(domain, _it.Propose(domain, DecisionKind.Rules, signers)));
    }

    [Theory]
    [InlineData("ledger", "ledger", "needs_approval")]
    [InlineData("ledger", "domain", "needs_approval")]
    [InlineData("ledger", "rules", "ok")]
    [InlineData("recovery", "domain", "needs_approval")]
    [InlineData("users", "people", "needs_approval")]
    [InlineData("commands", "rules", "needs_approval")]
    [InlineData("commands", "intel", "needs_approval")]
    [InlineData("rules", "commands", "ok")]
    public void A_rule_covers_its_kind_and_the_kinds_that_could_bypass_it(string rule, string kind, string code)
    {
        var domain = _it.With($"{rule}: {{admins: 2}}");
        Assert.Equal(code, CodeOf(domain, SignedText.SignPrecise(domain, kind, "ann", _it.KeyOf("ann"), SharedDomain.Now, "x")));
    }

    [Fact]
    public void A_domain_change_needs_the_strongest_of_all_rules()
    {
        var domain = _it.With("domain: {admins: 1}, rules: {admins: 3}, ledger: {organizations: 2}");
        Assert.Equal(new(3, 2), domain.Approvals.For(DecisionKind.Domain));
    }

    [Fact]
    public void The_current_rule_judges_its_own_change_and_a_recovery()
    {
        var (free, bound) = (_it.With(null), _it.With(Two));
        Assert.NotNull(Follow(free, DomainEdit.Next(free, bound), "ann")?.Approvals.For(DecisionKind.Rules));
        foreach (var next in new[] { DomainEdit.Next(bound, free), DomainEdit.Restart(bound, bound.Nodes, default, "ann") })
        {
            Assert.Null(Follow(bound, next, "ann"));
            Assert.NotNull(Follow(bound, next, "ann+bob"));
        }

        Assert.True(Follow(bound, DomainEdit.Next(bound, bound.Nodes), "ann+bob")!.Approvals.Any);
    }

    [Fact]
    public void A_node_does_not_follow_cores_that_show_a_description_with_too_few_signatures()
    {
        var domain = _it.With(Two);
        var text = DomainText.Of(DomainEdit.Next(domain, domain.Nodes));
        bool Follows(string signers)
        {
            var (votes, shown) = (new DescriptionVotes(domain), _it.Propose(domain, DecisionKind.Domain, signers, text).ToFile());
            return domain.Replicas.Any(core => votes.Add(core.Index, shown) is { IsTrue: true });
        }

        Assert.Equal((false, true), (Follows("ann"), Follows("ann+bob")));
    }

    [Fact]
    public void An_approval_is_valid_for_one_proposal_only()
    {
        var domain = _it.With(Two + ", outputs: {admins: 2}");
        var (signed, next) = (_it.Propose(domain, DecisionKind.Rules, "ann+bob"), DomainEdit.Next(domain, domain.Nodes));
        var later = SignedText.Propose(domain, DecisionKind.Rules, "ann", _it.KeyOf("ann"), SharedDomain.Now.AddSeconds(1), "x");
        foreach (var other in new[] { _it.Propose(domain, "rules", "ann", "y"), _it.Propose(domain, "outputs", "ann"), later })
            Assert.Equal("unauthenticated", CodeOf(domain, other with { Approvals = signed.Approvals }));
        Assert.Equal("unauthenticated", CodeOf(next, _it.Propose(next, "rules", "ann") with { Approvals = signed.Approvals }));
        Assert.Equal("unauthenticated", CodeOf(domain, signed with { Approvals = [signed.Approvals[0] with { Operator = "al" }] }));
        var renamed = DomainDescription.Parse(DomainText.Of(domain).Replace("name: test", "name: other", StringComparison.Ordinal)).Domain!;
        Assert.Equal("unauthenticated", CodeOf(renamed, _it.Propose(renamed, "rules", "ann") with { Approvals = signed.Approvals }));
    }

    [Fact]
    public void The_expiry_is_signed_and_limited()
    {
        var domain = _it.With(Two);
        var own = _it.Propose(domain, DecisionKind.Rules, "ann");
        Assert.Equal(SharedDomain.Now.AddHours(72), own.Expires);
        Assert.Equal("unauthenticated", CodeOf(domain, own with { Expires = own.Expires!.Value.AddHours(-1) }));
        Assert.Equal("unauthenticated", CodeOf(domain, own with { Expires = null }));
        Assert.Equal("invalid", CodeOf(domain, _it.Propose(_it.With(Two + ", valid_hours: 73"), DecisionKind.Rules, "ann+bob")));
        Assert.Equal(long.MaxValue / 100, (own with { Expires = DateTimeOffset.MaxValue }).ExpiresAt / 100);
    }

    [Fact]
    public void The_digest_does_not_depend_on_the_approvals()
    {
        var domain = _it.With(Two);
        var all = _it.Propose(domain, DecisionKind.Rules, "ann+al+bob");
        SignedText[] forms = [all, all with { Approvals = [.. all.Approvals.Reverse()] }, all with { Approvals = [all.Approvals[1]] }];
        Assert.All(forms, form => Assert.Equal("ok", CodeOf(domain, form)));
        Assert.All(forms, form => Assert.Equal(_it.Propose(domain, DecisionKind.Rules, "ann").Digest, form.Digest));
    }

    [Theory]
    [InlineData("rules: {admins: 4}", "cannot be met: it needs 4 administrators")]
    [InlineData("rules: {organizations: 3}", "cannot be met: it needs 3 administrators from 3 organizations")]
    [InlineData("rules: {admins: 0}", "admins")]
    [InlineData("rules: {}", "admins")]
    [InlineData("rules: , ledger: {admins: 2}", "is empty")]
    [InlineData("rule: {admins: 2}", "unknown key")]
    [InlineData("valid_hours: 5", "has no rule")]
    public void A_rule_must_be_clear_and_possible(string approvals, string error) =>
        Assert.Contains(error, ErrorsOf(_it.Text(approvals)), StringComparison.Ordinal);

    [Fact]
    public void Two_operators_cannot_share_a_key()
    {
        var text = _it.Text(Two).Replace(_it.PublicKeyOf("bob"), _it.PublicKeyOf("ann"), StringComparison.Ordinal);
        Assert.Contains("is also the key of the operator \"ann\"", ErrorsOf(text), StringComparison.Ordinal);
    }

    [Fact]
    public void Level_1_has_no_organizations_rules_or_proposals()
    {
        var errors = DomainDescription.Parse(_it.Text(Two, FeatureLevels.Level1)).Errors;
        Assert.All(errors, error => Assert.Contains("massif domain upgrade", error.Message, StringComparison.Ordinal));
        Assert.Equal(6, errors.Count);
        var free = _it.With(null);
        Assert.Equal("unsupported", CodeOf(free, _it.Propose(free, DecisionKind.Rules, "ann+bob")));
    }

    [Theory]
    [InlineData("ann+bob", 2, null)]
    [InlineData("ann+bob", 5, null)]
    [InlineData("ann", 2, "needs the signatures of 2 administrators")]
    [InlineData("ann", 5, "needs the signatures of 2 administrators")]
    [InlineData(null, 2, "it is not signed")]
    [InlineData(null, 1, "differs")]
    [InlineData(null, 1, "is older than", 2)]
    public void A_file_that_replaces_the_installed_description_needs_the_approvals_too(
        string? signers, int epoch, string? error, int installed = 1)
    {
        DomainDescription At(string? rule, int number) =>
            DomainDescription.Parse(_it.Text(rule).Replace("\nepoch: 1 ", $"\nepoch: {number} ", StringComparison.Ordinal)).Domain!;
        var home = Directory.CreateTempSubdirectory("massif-test-");
        try
        {
            var (files, file, offered) = (new DescriptionFiles(home.FullName), Path.Combine(home.FullName, "new.yaml"), At(null, epoch));
            files.KeepInstalled(At(Two, installed));
            var text = DomainText.Of(offered);
            File.WriteAllText(file, signers is null ? text : _it.Propose(At(Two, epoch - 1), "domain", signers, text).ToString());
            var found = files.CheckApproval(file, offered, file);
            if (error is null) Assert.Null(found);
            else Assert.Contains(error, found, StringComparison.Ordinal);
        }
        finally
        {
            home.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData("domain-installed.yaml")]
    [InlineData("domain-1.yaml")]
    public void An_unreadable_copy_of_the_rules_does_not_waive_them(string name)
    {
        var home = Directory.CreateTempSubdirectory("massif-test-");
        try
        {
            var files = new DescriptionFiles(home.FullName);
            var file = Path.Combine(home.FullName, "new.yaml");
            var copy = Path.Combine(home.FullName, name);
            File.WriteAllText(copy, "");
            Assert.Contains(copy, files.CheckApproval(file, _it.With(null), file), StringComparison.Ordinal);
            File.Delete(copy);
            Assert.Null(files.CheckApproval(file, _it.With(null), file));
        }
        finally
        {
            home.Delete(recursive: true);
        }
    }

    private static string ErrorsOf(string text) => string.Join('\n', DomainDescription.Parse(text).Errors);

    private static string CodeOf(DomainDescription domain, SignedText decision)
    {
        Assert.True(SignedText.TryParse(decision.ToBytes(), out var read));
        return read.Verify(domain)?.Code ?? "ok";
    }

    private DomainDescription? Follow(DomainDescription present, DomainDescription next, string signers) => NextDomain.Read(
        present,
        signers.Contains('+', StringComparison.Ordinal)
            ? _it.Propose(present, DecisionKind.Domain, signers, DomainText.Of(next))
            : SignedText.Sign(present, DecisionKind.Domain, signers, _it.KeyOf(signers), SharedDomain.Now, DomainText.Of(next))).Domain;
}
