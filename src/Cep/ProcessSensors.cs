using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Recognizes the rules for which two sensors can both report one process start.</summary>
internal static class ProcessSensors
{
    private const int First = 0, Second = 1, Unrelated = 2;

    // A header also says which fields and tags an event has, and the header test of a rule asks for those that the rule needs.
    private static readonly EventField[] TextFields =
    [
        EventField.Host, EventField.App, EventField.Message, EventField.Code, EventField.UserName, EventField.UserDomain,
        EventField.SourceUser, EventField.ProcessExecutable, EventField.ProcessCommandLine, EventField.ProcessParent,
    ];

    private static readonly byte[] Whole = MakeWindowsSamples(EventFlags.None);
    private static readonly byte[] Cut = MakeWindowsSamples(EventFlags.FieldOverLimit | EventFlags.Truncated);
    private static readonly byte[] OfLinux = MakeSamples(EventFlags.None, "command", "sudo", "auditd");

    /// <summary>Returns whether the header test of a rule selects the process starts of both Windows logs, but not anything.</summary>
    public static bool AreSelectedBy(Condition header) => Selects(header, Whole) || Selects(header, Cut);

    /// <summary>Returns the same for the commands of sudo and auditd.</summary>
    public static bool OfLinuxAreSelectedBy(Condition header) => Selects(header, OfLinux);

    private static bool Selects(Condition header, byte[] batch) =>
        BatchReader.TryOpenStart(batch, out var samples)
        && header.Holds(samples[First])
        && header.Holds(samples[Second])
        && !header.Holds(samples[Unrelated]);

    private static byte[] MakeWindowsSamples(EventFlags flags) =>
        MakeSamples(flags, "process_started", "windows.sysmon", "windows.security");

    private static byte[] MakeSamples(EventFlags flags, string action, string firstDataset, string secondDataset)
    {
        var draft = new EventDraft();
        draft.Reset("x"u8);
        draft.Flags = flags;
        foreach (var field in TextFields) draft.SetText(field, "x"u8);
        draft.SetNumber(EventField.ProcessPid, 1);
        draft.AddAttribute("x"u8, "x"u8);

        var batch = new BatchBuilder();
        draft.Category = EventCategory.Process;
        draft.Action = EventWord.Of(action);
        draft.Dataset = EventWord.Of(firstDataset);
        batch.TryAdd(draft);

        draft.Dataset = EventWord.Of(secondDataset);
        batch.TryAdd(draft);

        draft.Category = EventCategory.None;
        draft.Action = null;
        draft.Dataset = Datasets.Generic;
        batch.TryAdd(draft);
        return batch.Build();
    }
}
