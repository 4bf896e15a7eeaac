using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Registers;

/// <summary>A gateway's access to the quorum registers: frames and signatures for <see cref="RegisterOperations"/>.</summary>
/// <remarks>
/// Callbacks run in <see cref="OnFrame"/> and <see cref="EndTurn"/>, and may start new operations. A read can return an expired value.
/// </remarks>
public sealed class RegisterClient : IRegisters
{
    private readonly ILinks _links;
    private readonly Effects _effects;
    private readonly RegisterOperations _operations;
    private DomainDescription _domain;

    /// <summary>Creates the client. The nonce must be random.</summary>
    public RegisterClient(
        DomainDescription domain, NodeIndex self, ILinks links, StatementSigner signer, StatementVerifier verifier, ulong nonce,
        Counters counters)
    {
        (_domain, _links) = (domain, links);
        _effects = new(domain, self, links, signer, verifier, new(counters));
        _operations = new(domain.Quorums, nonce, _effects);
    }

    /// <summary>Gets when <see cref="EndTurn"/> is due; in the past while there is something to send.</summary>
    public Instant? NextDeadline => _operations.NextDeadline;

    /// <summary>Returns whether frames of this type belong to <see cref="OnFrame"/>.</summary>
    public static bool Handles(FrameType type) => type == FrameType.RegisterResponse;

    /// <inheritdoc />
    public void Read(Digest key, Action<RegisterOutcome, RegisterValue?> done) => _operations.Read(key, done);

    /// <inheritdoc />
    public void Write(Digest key, RegisterValue value, Action<RegisterOutcome> done) => _operations.Write(key, value, done);

    /// <summary>Continues in the next epoch. Pending operations fail, so that responses of two epochs never add up.</summary>
    public void ChangeDomain(DomainDescription next)
    {
        _domain = next;
        _effects.ChangeDomain(next);
        _operations.ChangeEpoch(next.Quorums);
    }

    /// <summary>Processes a whole frame, including its header. Returns false if it is malformed.</summary>
    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame)
    {
        if (frame.Length < Frames.HeaderLength || !Handles((FrameType)Frames.TypeOf(frame.Span))) return false;
        if (RegisterFrames.ReadResponse(Frames.BodyOf(frame.Span)) is not { } response) return false;
        _operations.OnResponse(from, response);
        return true;
    }

    /// <summary>Sends, retransmits and times out operations.</summary>
    public void EndTurn(Instant now)
    {
        if (NextDeadline is null) return;
        var up = default(ReplicaSet);
        foreach (var replica in ReplicaSet.FirstOf(_domain.Replicas.Count))
        {
            if (_links.IsUp(_domain.NodeOf(replica))) up = up.With(replica);
        }

        _operations.EndTurn(now, up);
    }

    private sealed class Effects(
        DomainDescription domain, NodeIndex self, ILinks links, StatementSigner signer, StatementVerifier verifier, RegisterErrors errors)
        : IRegisterClientEffects
    {
        public void ChangeDomain(DomainDescription next)
        {
            domain = next;
            verifier = new(next); // The signer stays, because a register's signature is valid in every epoch.
        }

        public SignedRegister Sign(SignedRegister value) => value with { Signer = self.Value, Signature = signer.SignRegister(value.Id) };

        public bool Verify(SignedRegister value) => verifier.VerifyRegister(new(value.Signer), value.Id, value.Signature.Span);

        public void Count(RegisterError error) => errors.Add(error);

        public void Send(ReplicaSet to, RegisterRequest request)
        {
            var frame = RegisterFrames.Build(request);
            foreach (var replica in to) links.TrySend(domain.NodeOf(replica), frame);
        }
    }
}
