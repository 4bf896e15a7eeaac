namespace Massif.Simulation;

/// <summary>The attacks on a domain with wardens. The last two exceed the fault model, and must succeed.</summary>
public enum RecoveryAttack
{
    /// <summary>f cores accuse all others all the time.</summary>
    Accusers,

    /// <summary>f cores lie for three rounds, also after each of their renewals.</summary>
    Liar,

    /// <summary>An intruder takes f more cores in each window of vulnerability, and keeps their keys.</summary>
    MobileIntruder,

    /// <summary>Wardens crash after each step, and an administrator ends epochs in between.</summary>
    CrashingWardens,

    /// <summary>One warden never asks, submits its keys only after the deadline, or never reports.</summary>
    FaultyWarden,

    /// <summary>A core never sends its proposals.</summary>
    FailingLeader,

    /// <summary>A core reports another state.</summary>
    DifferentState,

    /// <summary>A core is down until it is renewed.</summary>
    SilentCore,

    /// <summary>As <see cref="MobileIntruder"/>, but the wardens do nothing.</summary>
    NoRenewal,

    /// <summary>As <see cref="MobileIntruder"/>, but four times as fast.</summary>
    FastIntruder,
}
