using Massif.Mis.Core.Api;

namespace Massif.Tests.Support;

/// <summary>Limits of the read API for tests of other things.</summary>
public static class PatientLimits
{
    /// <summary>Gets limits with times that only a hanging test can reach.</summary>
    public static CoreApiLimits Value { get; } = new()
    {
        FirstByteTimeout = Wait.Hang,
        HandshakeTimeout = Wait.Hang,
        AnswerTimeout = Wait.Hang,
        SearchTimeout = Wait.Hang,
        ReadTimeout = Wait.Hang,
        Heartbeat = TimeSpan.FromMilliseconds(100),
    };
}
