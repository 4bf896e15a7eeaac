namespace Massif.Hosting.Members;

/// <summary>Decides whether the spare members of a node are used.</summary>
internal sealed class SparePolicy
{
    /// <summary>Seconds of high load before they are used, and of low load before they are released.</summary>
    public const int UseAfter = 3, ReleaseAfter = 30;

    private int _seconds;

    /// <summary>Gets whether they are used.</summary>
    public bool IsInUse { get; private set; }

    /// <summary>Called once a second, with percentages.</summary>
    /// <param name="threshold">The configured limit.</param>
    /// <param name="load">The load of the node, or the mean load of its regular members if that is higher.</param>
    /// <param name="spareLoad">The total load of the spare members. It would return to the others if they were released.</param>
    public void OnSecond(int threshold, int load, int spareLoad)
    {
        var wantsChange = IsInUse ? load + spareLoad < threshold / 2 : load >= threshold;
        _seconds = wantsChange ? _seconds + 1 : 0;
        if (_seconds >= (IsInUse ? ReleaseAfter : UseAfter)) (IsInUse, _seconds) = (!IsInUse, 0);
    }
}
