namespace Massif.Admin;

/// <summary>The callbacks through which a long operation reaches the user who started it. Lines may quote untrusted text.</summary>
internal interface ITerminal
{
    /// <summary>Receives progress or a warning.</summary>
    void Say(string line);

    /// <summary>Receives a plan or a partial result, which the user needs before the operation ends.</summary>
    void Show(string line);

    /// <summary>Asks whether to continue. If not, it reports that nothing was changed.</summary>
    bool Confirm();
}
