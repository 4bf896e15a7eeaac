namespace Massif.Admin;

/// <summary>How an operation talks to the user who started it.</summary>
internal interface ITerminal
{
    /// <summary>Gets the destination for results.</summary>
    TextWriter Output { get; }

    /// <summary>Gets the destination for progress, warnings and errors.</summary>
    TextWriter Error { get; }

    /// <summary>Asks whether to continue. If the answer is no, it reports that nothing was changed.</summary>
    bool Confirm();
}
