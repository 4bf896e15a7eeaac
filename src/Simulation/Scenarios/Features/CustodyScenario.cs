using System.Security.Cryptography;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Custody;
using Massif.Vault.Sharing;

namespace Massif.Simulation;

/// <summary>Keeps an alarm and runs the custodians. Those of Byzantine cores deal false shares. The first key must stay usable.</summary>
internal sealed class CustodyScenario(DomainWorld world, Prng prng) : Driver
{
    private readonly Dictionary<(int Core, uint Since), CustodianMachine> _machines = [];
    private readonly Dictionary<int, (long Version, SignedText Post)> _sent = [];
    private (byte[] Key, byte[] Wrap)? _record;
    private CustodyState _latest = CustodyState.None;

    public static Scenario Definition { get; } = new(
        "Custody",
        "As Lines, while custodians generate and reshare a key, some of them cheat, and cores change.",
        (settings, prng) => ChainsScenario.Draw(settings, prng).WithEpochs(prng)
            .WithDriver("custody", (world, choices) => new CustodyScenario(world, choices)));

    /// <summary>The last change is saved for a resharing.</summary>
    public override bool AllowsEpochChange => IsSettled || world.Administration.ChangesLeft != 1;

    /// <summary>Gets whether all correct custodians of this epoch hold a share.</summary>
    private bool IsSettled => _latest is { Round: null, Key: { } key } && key.Round.IsFor(world.Domain)
        && world.CorrectCores.All(core => key.HoldersIn(world.Domain).Any(holder => holder.Core == core.Name));

    /// <summary>An operator changes no node if that would endanger the key.</summary>
    public override DomainDescription Amend(DomainDescription next) =>
        IsSettled && HandoverRules.Check(_latest, world.Domain, next) is null ? next : DomainEdit.Next(world.Domain, world.Domain.Nodes);

    public override void OnOperatorTurn() => world.Administration.Submit(StepAll());

    /// <summary>Gives each custodian a turn. Returns the decision that makes the domain need a key, until it does.</summary>
    private SignedText? StepAll()
    {
        foreach (var core in world.Cores.Where(core => core.Host is not null && core.IsMember)) Step(core);
        if (_latest.Key is { } key) _record ??= KeyWrap.Wrap(key.Commitments[0], Seed());
        if (_latest.Version > 0 || FirstAlarm() is not { } alarm) return null;
        var keep = new EvidenceDecision(new("simulated", [alarm]));
        return world.Kit.SignInRun(world.Domain, DecisionKind.Evidence, world.Time.Now / VirtualTime.Second, keep.ToString());
    }

    /// <summary>Returns what the custodians have yet to do; null if every f + 1 neighbors among the correct ones unwrap the key.</summary>
    public override string? Missing()
    {
        if (FirstAlarm() is null) return null;
        if (!IsSettled || _record is not var (key, wrap)) return "a correct custodian has no share";
        var (disks, needed) = (world.CorrectCores.Select(core => MachineOf(core).Secrets).ToList(), world.Domain.Quorums.OneCorrect);
        return Enumerable.Range(0, disks.Count - needed + 1)
            .All(first => CustodianSecrets.Unwrap(disks.GetRange(first, needed), wrap)?.SequenceEqual(key) == true)
            ? null
            : "the shares do not give the first key";
    }

    private void Step(CoreProcess core)
    {
        var (state, time) = (core.Host!.State.Custody.State, core.Clock.Read().WallNanoseconds);
        if (!core.IsByzantine && state.Version > _latest.Version) _latest = state;
        if (MachineOf(core).Step(state, time, Seed()) is not { } post) return;
        if (core.IsByzantine && post.Dealing is { } dealing) post = post with { Dealing = Falsify(state.Round!, dealing, MachineOf(core)) };
        if (!_sent.TryGetValue(core.Index, out var last) || last.Version != state.Version || prng.OneIn(8))
        {
            var (key, now) = (world.Kit.KeysOf(core.Name, core.KeysSince).Signature, DateTimeOffset.UnixEpoch.AddTicks(time / 100));
            var signed = Claim.SignPost(core.Domain, Claim.NameOfCore(core.Name), key, now, CustodyPost.Topic, ApiJson.Write(post));
            _sent[core.Index] = last = (state.Version, signed);
            if (world.Trace.IsRead) world.Trace.Write($"the custodian of {core.Name} posts {post.Action} in round {post.Round:x}");
        }

        var bytes = last.Post.ToBytes();
        foreach (var other in world.Cores) other.Submit(bytes);
    }

    private Dealing Falsify(SharingRound round, Dealing correct, CustodianMachine dealer)
    {
        var secret = dealer.Secrets.Shares.Select(share => share.Secret)
            .FirstOrDefault(one => Ristretto.Same(Ristretto.Base(one), correct.Commitments[0]), Ristretto.Scalar(5));
        var dealing = Dealings.Deal(round, correct.Dealer, secret, correct.Proof);
        var shares = dealing.Shares.Select(one => prng.OneIn(2) ? one : new byte[32]);
        return Dealings.Sign(round, dealing with { Shares = [.. shares] }, secret);
    }

    private CustodianMachine MachineOf(CoreProcess core)
    {
        if (_machines.TryGetValue((core.Index, core.KeysSince), out var known)) return known;
        var id = CustodianId.Of(core.Name, world.Kit.KeysOf(core.Name, core.KeysSince).Public);
        return _machines[(core.Index, core.KeysSince)] = new(id, CustodianSecrets.None);
    }

    private string? FirstAlarm() =>
        world.CorrectCores.SelectMany(core => core.Host?.Correlation.Store.After(0, 1).Alarms ?? []).FirstOrDefault()?.Id.ToString();

    private byte[] Seed() => SHA256.HashData(BitConverter.GetBytes(prng.Next()));
}
