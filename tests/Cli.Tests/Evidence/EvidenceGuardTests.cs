using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli.Tests;

/// <summary>A core leaves only if kept evidence survives that (G9).</summary>
public sealed class EvidenceGuardTests : ScriptedCores
{
    [Fact]
    public async Task Records_at_risk_stop_the_change_even_if_one_core_denies_them()
    {
        ServeRisk(core => core == 1 ? 0 : 2);
        Assert.Contains("kept records (2) cannot be rebuilt without core4.", await RefusalAsync(ReplaceAsync()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_word_of_one_core_does_not_permit_the_change()
    {
        ServeRisk(core => core == 1 ? 0 : null);
        Assert.Contains("too few cores confirm", await RefusalAsync(ReplaceAsync()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_pieces_of_a_silent_core_do_not_count()
    {
        ServeRisk(_ => 0);
        ServeStatus((core, status) => core == 2 ? null : status);
        await ReplaceAsync();
        Assert.Contains($"{EvidenceApi.Risk.Path}?without=core4,core2", Requests);
    }

    [Fact]
    public async Task A_new_record_gets_a_moment_for_its_pieces()
    {
        ServeRisk(_ => Waited < TimeSpan.FromSeconds(1) ? 1 : 0);
        await ReplaceAsync();
        Assert.True(Waited >= TimeSpan.FromSeconds(1));
    }

    [Fact]
    public async Task A_change_that_keeps_all_cores_is_not_checked()
    {
        await EvidenceGuard.CheckAsync(Open(), DomainEdit.Next(Domain, Domain.Nodes), default);
        Assert.Empty(Requests);
    }

    private void ServeRisk(Func<int, int?> records)
    {
        ServeStatus((_, status) => status);
        Serve(EvidenceApi.Risk.Path, core => records(core) is { } count ? new EvidenceRisk(1, count) : null);
    }

    private async Task ReplaceAsync()
    {
        using var keys = NodeKeys.Create();
        var successor = Domain.Find("core4")! with { PublicKey = keys.Tls.ExportSubjectPublicKeyInfo(), EndToEndKeys = keys.Public };
        DomainNode[] nodes = [.. Domain.Nodes.Select(node => node.Id == successor.Id ? successor : node)];
        await EvidenceGuard.CheckAsync(Open(), DomainEdit.Next(Domain, nodes), default);
    }
}
