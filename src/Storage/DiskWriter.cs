using System.Globalization;
using Massif.Telemetry;

namespace Massif.Storage;

/// <summary>The thread of a <see cref="FileDisk"/>. It carries out requests in order, and combines all waiting ones.</summary>
/// <remarks>
/// During a sync, the requests of the next turns are queued. They become one round with one sync. Appends stay in memory until a sync
/// is requested or the round is full.
/// </remarks>
internal sealed class DiskWriter
{
    private readonly string _directory;
    private readonly FileDiskOptions _options;
    private readonly FileCalls _calls;
    private readonly Action<long> _synced;
    private readonly Action<string?>? _errorChanged;
    private readonly BackOff _backOff;
    private readonly Thread _thread;
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly object _gate = new();
    private List<DiskRequest> _incoming = [];
    private int _deletesWaiting;
    private bool _retryNow;
    private bool _stopping;

    // Used only by the writer thread.
    private readonly DiskRound _round = new();
    private List<DiskRequest> _taken = [];
    private int _takenUsed;

    private string? _error;
    private long _bytesStored;
    private long _bytesWaiting;
    private long _bytesWritten;
    private long _rounds;
    private long _syncs;
    private long _failures;

    public DiskWriter(
        string directory, FileDiskOptions options, FileCalls calls, Action<long> synced, Action<string?>? errorChanged)
    {
        (_directory, _options, _calls, _synced, _errorChanged) = (directory, options, calls, synced, errorChanged);
        _backOff = new BackOff(options.RetryFirst, options.RetryLongest, new Random());
        _thread = new Thread(Run) { IsBackground = true, Name = "disk " + Path.GetFileName(directory) };
    }

    public string? Error => Volatile.Read(ref _error);

    /// <summary>Gets the completion of the thread; it fails if an error in the program ended it.</summary>
    public Task Completion => _completion.Task;

    public DiskCounters Counters => new(
        Interlocked.Read(ref _bytesWritten), Interlocked.Read(ref _bytesWaiting), Interlocked.Read(ref _rounds),
        Interlocked.Read(ref _syncs), Interlocked.Read(ref _failures));

    /// <summary>Changes the total size of all files: data found at the start, cut off or replaced.</summary>
    public void CountStored(long bytes) => Interlocked.Add(ref _bytesStored, bytes);

    public void Start() => _thread.Start();

    public void Enqueue(in DiskRequest request)
    {
        var waiting = Interlocked.Add(ref _bytesWaiting, request.Bytes.Length);
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_stopping, typeof(FileDisk));
            _incoming.Add(request);
            if (request.Kind == DiskRequestKind.Append && waiting < DiskRound.BytesMax) return; // No request waits for it yet.
            if (request.Kind == DiskRequestKind.Delete)
            {
                _deletesWaiting++;
                _retryNow = true; // A delete may use the reserve; see WhyNoRoom.
            }

            Monitor.Pulse(_gate);
        }
    }

    /// <summary>Carries out the waiting requests, or gives up if the disk has errors, and ends the thread.</summary>
    public void Stop()
    {
        lock (_gate)
        {
            _stopping = true;
            Monitor.Pulse(_gate);
        }

        if (_thread.IsAlive) _thread.Join();
    }

    private void Run()
    {
        try
        {
            CarryOutUntilStopped();
            _completion.SetResult();
        }
        catch (Exception failure)
        {
            _completion.SetException(failure);
        }
    }

    private void CarryOutUntilStopped()
    {
        while (true)
        {
            var stopping = TakeRequests();
            FillRound();
            if (_round.IsDue || (stopping && !_round.IsEmpty))
            {
                if (!CarryOut()) return;
            }
            else if (stopping)
            {
                return;
            }
        }
    }

    /// <summary>Takes the new requests, and waits if there is nothing to do. Returns whether the thread must end.</summary>
    private bool TakeRequests()
    {
        if (_takenUsed < _taken.Count) return false;
        _taken.Clear();
        _takenUsed = 0;
        lock (_gate)
        {
            // Appends are also taken, but they do not keep the thread awake: FillRound leaves them in the round.
            if (_incoming.Count == 0 && !_stopping) Monitor.Wait(_gate);
            (_incoming, _taken) = (_taken, _incoming);
            return _stopping && _taken.Count == 0;
        }
    }

    private void FillRound()
    {
        while (_takenUsed < _taken.Count && _round.TryAdd(_taken[_takenUsed])) _takenUsed++;
    }

    /// <summary>
    /// Repeats the round until it succeeds, then sends the answers. False if the disk has errors and the thread must end.
    /// </summary>
    private bool CarryOut()
    {
        while (TryOnce() is { } failure)
        {
            Interlocked.Increment(ref _failures);
            SayError(failure);
            if (!WaitBeforeRetry(_backOff.Next())) return false;
        }

        _backOff.Reset();
        SayError(null);
        TakeNote();
        foreach (var ticket in _round.Tickets) _synced(ticket);
        _round.Clear();
        return true;
    }

    private string? TryOnce()
    {
        try
        {
            if (WhyNoRoom() is { } reason) return reason;
            foreach (var file in _round.Files)
            {
                file.Handle ??= _calls.Open(file.Path);
                _calls.Write(file.Handle, file.Parts, file.Written);
            }

            if (_options.Durability == Durability.Power) SyncFiles();
            foreach (var file in _round.Deletes) _calls.Delete(file.Path);
            if (_round.Deletes.Count > 0 && _options.Durability == Durability.Power) _calls.SyncDirectory(_directory);
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return $"{_directory}: {failure.Message}";
        }
    }

    private void SyncFiles()
    {
        var inDirectory = true;
        foreach (var file in _round.Files)
        {
            _calls.SyncData(file.Handle!);
            inDirectory &= file.IsInDirectory;
            Interlocked.Increment(ref _syncs);
        }

        if (inDirectory) return;
        _calls.SyncDirectory(_directory);
        foreach (var file in _round.Files) file.IsInDirectory = true;
    }

    /// <summary>Returns why the limits of the operator do not allow this round; null if they allow it.</summary>
    /// <remarks>
    /// A waiting delete suspends the limits. The appends before it are few and already in memory, and they must be written before the
    /// delete can free space. Otherwise a full disk could never become empty again.
    /// </remarks>
    private string? WhyNoRoom()
    {
        if (_round.Bytes == 0) return null;
        lock (_gate)
        {
            if (_deletesWaiting > 0) return null;
        }

        var stored = Interlocked.Read(ref _bytesStored);
        if (stored + _round.Bytes > _options.BytesMax)
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"{_directory} uses {stored} bytes; {_round.Bytes} more would exceed its limit of {_options.BytesMax}.");
        }

        if (_options.FreePercentMin == 0) return null;
        var (free, total) = _calls.Space(_directory);
        var floor = total / 100 * _options.FreePercentMin;
        if (free - _round.Bytes >= floor) return null;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{_directory}: {MemoryBound.Megabytes(free)} free and {MemoryBound.Megabytes(_round.Bytes)} waiting to be written, but " +
            $"{_options.FreePercentMin} % of the file system ({MemoryBound.Megabytes(floor)}) must stay free. Free up disk space.");
    }

    private bool WaitBeforeRetry(TimeSpan delay)
    {
        var until = Environment.TickCount64 + (long)Math.Ceiling(delay.TotalMilliseconds);
        lock (_gate)
        {
            while (!_stopping && !_retryNow)
            {
                var left = until - Environment.TickCount64;
                if (left <= 0) break;
                Monitor.Wait(_gate, (int)left);
            }

            _retryNow = false;
            return !_stopping;
        }
    }

    private void SayError(string? text)
    {
        if (text == _error) return;
        Volatile.Write(ref _error, text);
        _errorChanged?.Invoke(text);
    }

    private void TakeNote()
    {
        Interlocked.Add(ref _bytesStored, _round.Bytes);
        Interlocked.Add(ref _bytesWritten, _round.Bytes);
        Interlocked.Add(ref _bytesWaiting, -_round.Bytes);
        Interlocked.Increment(ref _rounds);
        if (_round.Deletes.Count == 0) return;
        foreach (var file in _round.Deletes)
        {
            var gone = file.Written + file.PartsBytes;
            Interlocked.Add(ref _bytesStored, -gone);
            file.Dispose();
        }

        lock (_gate) _deletesWaiting -= _round.Deletes.Count;
    }
}
