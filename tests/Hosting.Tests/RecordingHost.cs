using System.Globalization;

namespace Massif.Hosting.Tests;

/// <summary>Records its calls; the test reads them after the host has ended.</summary>
internal sealed class RecordingHost : ISynchronousHost<int>
{
    public const string TurnEnd = "end";
    public const string Deadline = "deadline";
    public const string Stopped = "stop";

    public List<string> Log { get; } = [];

    public IEnumerable<string> Inputs => Log.Where(line => line is not (TurnEnd or Deadline or Stopped));

    public Action<int>? OnStep { get; set; }

    public Action? OnDeadlineCalled { get; set; }

    public long? NextDeadlineNanoseconds { get; set; }

    public bool KeepsTurnsShort { get; set; }

    public bool PausesBulk { get; set; }

    public bool WasBulk { get; set; }

    public bool WasUrgent { get; set; }

    void ISynchronousHost<int>.Step(in int input)
    {
        Log.Add(input.ToString(CultureInfo.InvariantCulture));
        OnStep?.Invoke(input);
    }

    void ISynchronousHost<int>.EndTurn() => Log.Add(TurnEnd);

    void ISynchronousHost<int>.OnDeadline()
    {
        NextDeadlineNanoseconds = null;
        Log.Add(Deadline);
        OnDeadlineCalled?.Invoke();
    }

    void ISynchronousHost<int>.Stop() => Log.Add(Stopped);
}
