using Massif.Contracts;
using Massif.Replicated.Evidence;

namespace Massif.Mis.Core.Evidence;

/// <summary>Reads all pieces of a core in a rolling pass, at most 4 MiB per second, so that the store notices damage.</summary>
internal sealed class PieceScrubber(PieceStore store, TimeProvider clock)
{
    private const double BytesPerSecond = 4 * 1024 * 1024;
    private static readonly TimeSpan PassPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxPassPause = TimeSpan.FromHours(6); // A pass that a stalled disk has prolonged must not add days.

    private Queue<EvidenceRecord> _left = [];
    private long _passBegan, _lastStep;
    private TimeSpan _pause;

    /// <summary>Checks the next record, if it is due.</summary>
    public void Step(EvidenceTable table)
    {
        if (clock.GetElapsedTime(_lastStep) < _pause) return;
        if (_left.Count == 0)
        {
            // A random order, because an epoch can be shorter than a pass.
            _left = new(table.Records.Values.Where(record => record.Draft is null).Select(record => record.Info).Shuffle());
            _passBegan = clock.GetTimestamp();
        }

        if (!_left.TryDequeue(out var next)) return;
        _pause = TimeSpan.FromSeconds(store.Serve(next.Id, next.Header!).Length / BytesPerSecond);
        if (_left.Count == 0)
        {
            var pause = PassPause + (10 * clock.GetElapsedTime(_passBegan));
            _pause += pause < MaxPassPause ? pause : MaxPassPause;
        }

        _lastStep = clock.GetTimestamp();
    }
}
