using Massif.Domain;
using Massif.Mis.Edge.Agent;

namespace Massif.Mis.Edge.Tests.Signed;

/// <summary>An agent keeps to the approval rules that it knows.</summary>
public sealed class AgentApprovalTests : IDisposable
{
    private readonly SharedDomain _it = new();
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("massif-test-");

    public void Dispose()
    {
        _it.Dispose();
        _data.Delete(recursive: true);
    }

    [Fact]
    public void It_rejects_a_description_of_one_administrator_whether_relayed_installed_or_stored()
    {
        var (domain, file) = (_it.With("domain: {admins: 2}"), Path.Combine(_data.FullName, "domain.yaml"));
        var next = DomainEdit.Next(domain, _it.With(null));
        var alone = _it.Propose(domain, DecisionKind.Domain, "ann", DomainText.Of(next));
        var agent = new AgentDomain(domain, file, _data.FullName);
        Rejects(() => agent.Advance(alone.ToFile()));
        File.WriteAllText(file, alone.ToString());
        Rejects(() => _ = new AgentDomain(next, file, _data.FullName));

        File.WriteAllText(file, DomainText.Of(domain));
        new DescriptionFiles(_data.FullName).Store(alone);
        Rejects(() => _ = new AgentDomain(domain, file, _data.FullName));
        new DescriptionFiles(_data.FullName).Store(ApprovalSignatures.Add(domain, alone, "bob", _it.KeyOf("bob")));
        Assert.Equal(2u, new AgentDomain(domain, file, _data.FullName).Current.Epoch);
    }

    private static void Rejects(Action action) =>
        Assert.Contains("needs the signatures of 2 administrators", Assert.Throws<IOException>(action).Message, StringComparison.Ordinal);
}
