namespace Massif.Cep;

/// <summary>The result of processing a batch.</summary>
public enum BatchOutcome : byte
{
    /// <summary>The rules were applied to its events.</summary>
    Correlated,

    /// <summary>Its seq is not above the last one of the stream, so nothing was changed.</summary>
    Repeated,

    /// <summary>It is not a valid batch, and the stream continues after it. Only a faulty edge causes this.</summary>
    Unreadable,
}
