using System.Buffers;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Order;
using Massif.Reb.Tests.Kernel;
using Massif.Replicated;

namespace Massif.Reb.Tests.Epochs;

/// <summary>Four kernels with the real applications, which have diverged two against two at level 2 over half a surrogate pair.</summary>
public sealed class MigrationTests : IDisposable
{
    private readonly HostWorld _world = new() { HasOrder = static _ => true };
    private readonly NodeKeys _admin = NodeKeys.Create();
    private readonly ReplicaKernel[] _kernels = new ReplicaKernel[4];
    private readonly ReplicatedState[] _states = new ReplicatedState[4];

    public MigrationTests()
    {
        _world.SetFeatureLevel(FeatureLevels.Level2);
        _world.SetOperator(new("admin", OperatorRole.Admin, _admin.Public.Signature));
        _world.Add = kernel =>
        {
            _kernels[kernel.Self.Index] = kernel;
            _states[kernel.Self.Index] = new TestState(kernel.Parts.Domain).State;
            foreach (var application in _states[kernel.Self.Index].Applications) kernel.Add(application);
        };
        _world.StartAll();
        Deny("198.51.100.8");
        ReportFailure(new string('x', CommandReport.StoredDetailMax - 1) + "\U0001F525 no such chain");
        RestartFromSnapshot(2);
        RestartFromSnapshot(3);
        Assert.Equal([DigestAt(0), DigestAt(2)], [DigestAt(1), DigestAt(3)]);
        Assert.NotEqual(DigestAt(0), DigestAt(2));
    }

    [Fact]
    public void They_agree_after_the_upgrade_and_a_core_that_missed_it_needs_only_one_of_each_side()
    {
        var missed = _world.Replicas[3]!.Disk.Reopened();
        _world.Kill(3);
        var next = DomainEdit.Upgrade(_world.Domain, FeatureLevels.Level3);
        Decide(DecisionKind.Domain, DomainText.Of(next));
        _world.Pass(2_000);
        Assert.All([0, 1, 2], core => Assert.NotNull(OrderAt(core).Epoch.Next));

        HostDisk[] disks = [.. _world.Replicas[..3].Select(replica => replica!.Disk.Reopened()), missed];
        _world.Enter(next);
        foreach (var core in new[] { 0, 2, 3 }) _world.Start(core, disks[core]);
        _world.Pass(3_000);
        Assert.False(OrderAt(3).LacksStart);
        _world.Start(1, disks[1]);
        ExpectAgreement();
    }

    [Fact]
    public void A_restore_at_level_3_migrates_a_state_of_level_2_also_at_cores_that_know_only_its_hash()
    {
        var saved = new ArrayBufferWriter<byte>();
        OrderAt(0).Epoch.WriteStateForRestart(saved);
        var upgraded = DomainEdit.Upgrade(_world.Domain, FeatureLevels.Level3);
        _world.Enter(DomainEdit.Restart(upgraded, upgraded.Nodes, Digest.Of(saved.WrittenSpan), "admin"));
        for (var core = 0; core < 4; core++) _world.Start(core);
        Assert.True(OrderAt(0).Epoch.BeginWith(saved.WrittenMemory));
        _world.Pass(3_000);
        ExpectAgreement();
    }

    public void Dispose()
    {
        _world.Dispose();
        _admin.Dispose();
    }

    private void ExpectAgreement()
    {
        _world.Pass(1_000);
        Deny("198.51.100.9");
        RestartFromSnapshot(1);
        Assert.All([1, 2, 3], core => Assert.Equal(DigestAt(0), DigestAt(core)));
        Assert.All([0, 1, 2, 3], core => Assert.Equal(2, CommandsAt(core).Count));
        Assert.EndsWith("x\uFFFD", CommandsAt(0)[0].Edges[0].Detail, StringComparison.Ordinal);
    }

    private OrderProtocol OrderAt(int core) => _world.Replicas[core]!.Host.Order!;

    private string DigestAt(int core) => OrderAt(core).Digests.HashState(out _)!.Digest;

    private List<CommandRecord> CommandsAt(int core) =>
        [.. _states[core].Commands.After(0).Commands.Select(json => CommandRecord.FromJson(Encoding.UTF8.GetString(json.Span))!)];

    private void Deny(string address) => Decide(
        DecisionKind.Commands,
        new CommandRequest(CommandDeed.Deny) { Addresses = [AddressRange.Parse(address, out _)!.Value], Length = TimeSpan.FromHours(1) }
            .ToString());

    private void Decide(string kind, string text)
    {
        var now = DateTimeOffset.UnixEpoch.AddTicks(_world.Now.WallNanoseconds / 100);
        var decision = SignedText.Sign(_world.Domain, kind, "admin", _admin.Signature, now, text).ToBytes();
        foreach (var replica in _world.Replicas) Assert.Null(replica?.Host.Order!.Submit(decision));
        _world.Pass(1_000);
    }

    private void ReportFailure(string detail)
    {
        var draft = new EventDraft();
        draft.Reset("a report"u8.ToArray());
        draft.TimeObserved = 1;
        draft.Dataset = Datasets.Massif;
        draft.Action = EventActions.Command;
        draft.Parser = EventParser.Internal;
        new CommandReport(CommandsAt(0)[0].Id, "failed", detail, default).AddTo(draft);
        var batch = new BatchBuilder();
        Assert.True(batch.TryAdd(draft));
        var payload = batch.Build();
        _world.Source!.Host.Publish(payload, payload.Length, _world.Now);
        _world.Pass(1_000);
    }

    private void RestartFromSnapshot(int core)
    {
        _kernels[core].Journal.RequestSnapshot();
        _world.Run();
        var disk = _world.Replicas[core]!.Disk.Reopened();
        _world.Kill(core);
        _world.Start(core, disk);
        _world.Pass(1_000);
    }
}
