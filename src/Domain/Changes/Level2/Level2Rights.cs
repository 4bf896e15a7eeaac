namespace Massif.Domain;

/// <summary>The rights that releases 0.1.0 and 0.2.0 check when they apply a decision. Their order fixes the code in a receipt.</summary>
public static class Level2Rights
{
    /// <summary>Returns what a signer needs to have the text parsed; null for nothing.</summary>
    public static Permission? BeforeParsing(DecisionKindRow row) => row is { Name: not DecisionKind.People } ? row.Minimum : null;

    /// <summary>Rejects a console for the two kinds that exclude it.</summary>
    public static Rejection? AfterParsing(SignedText decision) => decision switch
    {
        { PersonName: not null, Kind: DecisionKind.Renewal } => new(RejectionCodes.Forbidden, "a console cannot request a renewal"),
        { PersonName: not null, Kind: DecisionKind.Retention } =>
            new(RejectionCodes.Forbidden, "retention cannot be decided through a console"),
        _ => null,
    };
}
