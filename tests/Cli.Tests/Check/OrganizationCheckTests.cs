using Massif.Admin;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Cli.Tests;

public sealed class OrganizationCheckTests
{
    [Theory]
    [InlineData("- - - -", 0, "Ok: not in use")]
    [InlineData("a b c d", 2, "Ok: none has more than f cores or can change the domain alone")]
    [InlineData("a b c d", 0, "Warning: can change the domain alone: a, b")]
    [InlineData("a b a d", 2, "Problem: a runs core0, core2: more than f = 1")]
    [InlineData("a b c -", 2, "Warning: no organization is set for core3")]
    [InlineData("a b - -", 2, "Problem: no organization is set for core2, core3: more than f = 1")]
    public async Task No_organization_may_have_more_than_f_cores(string owners, int required, string expected)
    {
        var names = owners.Split(' ').Select(name => name == "-" ? null : name).ToList();
        var cores = names.Select((name, i) =>
            new DomainNode(new((ushort)i), $"core{i}", NodeRole.Core, [], null, default, NodePublicKeys.None) { Organization = name });
        var domain = new DomainDescription("test", 1, 0, 0, 1, false, [.. cores], [new("events", StreamClass.Bulk, default)], new(), 2)
        {
            Operators =
                [.. names.Take(2).Select((name, i) => new DomainOperator($"o{i}", OperatorRole.Admin, null!) { Organization = name })],
            Approvals = required == 0 ? ApprovalRules.None : new(new Dictionary<string, ApprovalRule> { ["domain"] = new(2, required) }),
        };
        var finding = Assert.Single(await new OrganizationCheck().RunAsync(new(domain, null!, null!, null!, [], null!, default), default));
        Assert.Equal(expected, $"{finding.Outcome}: {finding.Detail}");
    }
}
