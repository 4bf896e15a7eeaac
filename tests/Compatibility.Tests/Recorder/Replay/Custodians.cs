using Massif.Contracts;
using Massif.Vault.Custody;

namespace Massif.Compatibility.Recorder;

/// <summary>The release's custodians of the evidence key, which post to the scenario's core.</summary>
internal sealed class Custodians(Scenario s)
{
    private readonly Dictionary<CustodianId, CustodianMachine> _machines = [];
    private readonly Random _random = new(1);

    /// <summary>Gets or sets whether the next dealer of a new key deals false shares.</summary>
    public bool Cheats { get; set; }

    public byte[] Seed() => _random.GetItems<byte>([.. Enumerable.Range(0, 256).Select(value => (byte)value)], 32);

    public CustodianSecrets SecretsOf(int core) => MachineOf(CustodianId.AllOf(s.Domain)[core]).Secrets;

    public void Restart(int core, CustodianSecrets secrets) => _machines[CustodianId.AllOf(s.Domain)[core]] =
        new(CustodianId.AllOf(s.Domain)[core], secrets);

    /// <summary>Lets the custodians post until they have had nothing to post for a minute.</summary>
    public void Run()
    {
        for (var (turn, idle) = (0, 0); idle < 3; turn++)
        {
            if (turn == 100) throw new InvalidOperationException("The custodians never come to rest.");
            if (CustodianId.AllOf(s.Domain).Select(Step).ToList().Contains(true)) idle = 0;
            else s.Cut($"the custodians wait, {++idle}", 20);
        }
    }

    private static byte[] Scalar(byte value) => [value, .. new byte[31]];

    private static Dealing Dealings(string method, params object[] arguments) =>
        (Dealing)typeof(CustodyPost).Assembly.GetType("Massif.Vault.Sharing.Dealings")!.GetMethod(method)!.Invoke(null, arguments)!;

    private CustodianMachine MachineOf(CustodianId id) =>
        _machines.GetValueOrDefault(id) ?? (_machines[id] = new(id, CustodianSecrets.None));

    private bool Step(CustodianId id)
    {
        var (machine, state) = (MachineOf(id), s.State.Custody.State);
        var post = machine.Step(state, s.Time, Seed())
            ?? (machine.NextRead(state) is { } read ? machine.Answer(state, read, [7], Seed()) : null);
        if (post is null) return false;
        if (Cheats && post.Dealing is { } dealing && state.Round is { } round)
        {
            var secret = Scalar(5);
            dealing = Dealings("Deal", round, dealing.Dealer, secret, Seed());
            dealing = dealing with { Shares = [.. dealing.Shares.Select(_ => Scalar(1))] };
            (post, Cheats) = (post with { Dealing = Dealings("Sign", round, dealing, secret) }, false);
        }

        s.Post($"{(s.Domain.HasWardens ? "warden" : "core")}/{id.Core}", CustodyPost.Topic, post, wanted: null);
        return s.State.Custody.State.Version > state.Version;
    }
}
