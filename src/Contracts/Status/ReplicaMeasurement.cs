namespace Massif.Contracts;

/// <summary>What a client measures itself while a replica answers, so that no replica can lie about it.</summary>
/// <param name="ClockAheadSeconds">
/// How far the clock of the replica is ahead of the one here; negative if it is behind; null if an older version does not tell its time.
/// </param>
/// <param name="ClockErrorSeconds">Largest error of that value: half of the time until the answer.</param>
/// <param name="CertificateEnds">When the certificate that the replica showed expires.</param>
public sealed record ReplicaMeasurement(double? ClockAheadSeconds, double ClockErrorSeconds, DateTimeOffset CertificateEnds)
{
    /// <summary>Calculates the difference of the clocks. The replica read its clock at some moment between question and answer.</summary>
    public static ReplicaMeasurement Of(
        DateTimeOffset asked, DateTimeOffset theirs, DateTimeOffset answered, DateTimeOffset certificateEnds)
    {
        var error = (answered - asked) / 2;
        return new(theirs == default ? null : (theirs - (asked + error)).TotalSeconds, error.TotalSeconds, certificateEnds);
    }
}
