using Massif.Contracts;

namespace Massif.Domain.Tests;

public sealed class OperatorChannelTests
{
    [Theory]
    [InlineData(2, OperatorRole.Analyst, "payments", null)]
    [InlineData(2, OperatorRole.Admin, "payments", "only to the role analyst")]
    [InlineData(2, OperatorRole.Analyst, "Pay", "is not a channel name")]
    [InlineData(1, OperatorRole.Analyst, "payments", "massif domain upgrade")]
    public void Channels_of_an_operator_need_level_2_and_the_role_analyst(int level, OperatorRole role, string channel, string? error)
    {
        using var made = new MadeDomain();
        using var keys = NodeKeys.Create();
        var old = DomainDescription.Load(made.At("domain.yaml")).Domain!;
        DomainChannel[] copies = [.. old.Channels.Select(one => one with { Paths = ChannelPaths.Copies })];
        DomainDescription With(params string[] channels) =>
            new(old.Name, old.Quorums.Faults, 0, old.PathFaults, 1, false, old.Nodes, copies, old.Protocol, level)
            {
                Operators = [new("auditor", role, keys.Public.Signature) { Channels = channels }],
            };

        var (parsed, errors) = DomainDescription.Parse(DomainText.Of(With(channel)));

        if (error is not null)
        {
            Assert.Contains(error, Assert.Single(errors).Message, StringComparison.Ordinal);
            return;
        }

        Assert.Equal([channel], parsed!.Operators.Single().Channels);
        Assert.Equal(["operator auditor may read payments"], DomainDifference.Between(With(), parsed));
    }
}
