using Massif.Mis.Edge.Inputs.Positions;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>The files of the input. If they cannot be written, changes are still reported, and may repeat after a restart.</summary>
/// <param name="directory">The state directory of the input.</param>
internal sealed class BaselineStore(string directory)
{
    private readonly StateFile _baseline = new(directory, "baseline"), _pending = new(directory, "pending");

    // It is beside the directory, so that a deleted directory does not look like the first start.
    private readonly StateFile _witness = new(Path.GetDirectoryName(directory)!, Path.GetFileName(directory) + ".baseline-exists");

    private volatile string? _failure;

    /// <summary>Gets why the last write failed; null if it did not.</summary>
    public string? Failure => _failure;

    /// <summary>Returns the saved baseline, or an empty one.</summary>
    /// <param name="loss">What has become of an earlier baseline; null unless it is lost.</param>
    public Baseline Load(out string? loss)
    {
        var bytes = _baseline.Read();
        var baseline = bytes is null ? null : StateCodec.Decode(bytes, Baseline.Read);
        loss = baseline is not null ? null
            : bytes is not null ? $"{_baseline.Path} is damaged"
            : File.Exists(_witness.Path) ? $"{_baseline.Path} is missing" : null;
        return baseline ?? new();
    }

    /// <summary>Returns the report that the last run did not finish. The changes of a damaged one are found again.</summary>
    public PendingReport? LoadPending() => _pending.Read() is { } bytes ? StateCodec.Decode(bytes, PendingReport.Read) : null;

    public void SavePending(PendingReport report) => Try(() => _pending.Write(StateCodec.Encode(report.Write)));

    /// <summary>Saves the baseline, which includes the changes of the pending report.</summary>
    public void Save(Baseline baseline) => Try(() =>
    {
        _baseline.Write(StateCodec.Encode(baseline.Write));
        File.Delete(_pending.Path);
        if (!File.Exists(_witness.Path)) _witness.Write([]);
    });

    private void Try(Action write)
    {
        try
        {
            write();
            _failure = null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _failure = failure.Message;
        }
    }
}
