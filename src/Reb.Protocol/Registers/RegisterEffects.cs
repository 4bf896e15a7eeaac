namespace Massif.Reb.Protocol;

/// <summary>Why a register operation failed, or a message was dropped.</summary>
public enum RegisterError : byte
{
    /// <summary>Too many operations are pending.</summary>
    QueueFull,

    /// <summary>Fewer than a quorum of links are up.</summary>
    NoQuorum,

    /// <summary>No quorum responded in time.</summary>
    Timeout,

    /// <summary>There is no room for the value.</summary>
    Full,

    /// <summary>A written value does not have its sender's signature.</summary>
    BadSignature,

    /// <summary>The sender has exceeded its rate.</summary>
    RateLimit,

    /// <summary>The replica is starting, or copying the registers.</summary>
    NotReady,
}

/// <summary>What both sides of the register protocol need from their host.</summary>
public interface IRegisterEffects
{
    /// <summary>Returns whether a current gateway of the domain signed the value with its current key.</summary>
    bool Verify(SignedRegister value);

    /// <summary>Counts an error.</summary>
    void Count(RegisterError error);
}

/// <summary>The effects of <see cref="RegisterOperations"/>.</summary>
public interface IRegisterClientEffects : IRegisterEffects
{
    /// <summary>Returns the value with this gateway's signature.</summary>
    SignedRegister Sign(SignedRegister value);

    /// <summary>Sends a request, which may be lost.</summary>
    void Send(ReplicaSet to, RegisterRequest request);
}

/// <summary>The effects of a replica. The host sends a response only after everything persisted before it is durable (Q2).</summary>
public interface IRegisterReplicaEffects : IRegisterEffects
{
    /// <summary>Gets whether the disk accepts more values.</summary>
    bool CanPersist { get; }

    /// <summary>Writes a value to the disk.</summary>
    void Persist(StoredRegister stored);

    /// <summary>Sends a request, which may be lost.</summary>
    void Send(ReplicaId to, RegisterPageRequest request);
}
