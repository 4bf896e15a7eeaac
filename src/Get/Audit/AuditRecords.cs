using System.Text;
using Massif.Events;

namespace Massif.Get.Audit;

/// <summary>Completes the records of the Linux audit system with what other records of the same audit event say.</summary>
/// <remarks>
/// For one system call the kernel writes several records, one after the other: the call with its process, the arguments of a new program,
/// the working directory, and each path. Each record stays an event of its own, so nothing is lost when one is missing; but each later
/// one gets the process. The parent's program comes from the last program that this process started. Pure: a function of the events so
/// far. Memory is limited; a record that comes too late stays as it is.
/// </remarks>
/// <param name="parts">Divides its limits, so that several can share the memory of one.</param>
public sealed class AuditRecords(int parts = 1)
{
    /// <summary>Most system calls whose other records can still come.</summary>
    public const int CallsMax = 1_024;

    /// <summary>Most processes whose program is known.</summary>
    public const int ProcessesMax = 16_384;

    private const int TextBytesMax = 4_096; // The longest path (PATH_MAX).
    private const int AttributeBytesMax = 256; // Also for the name of the host.
    private const int KeyBytesMax = 2 * ((2 * AttributeBytesMax) + 256); // Host, address and id in UTF-16, and the objects around them.

    private readonly RecentValues<ProcessFacts> _calls = new(CallsMax / parts);
    private readonly RecentValues<byte[]> _programs = new(ProcessesMax / parts);

    /// <summary>Gets the most memory for what is remembered, in bytes: 113 MiB, if all texts are as long as possible.</summary>
    public static long MemoryBytes => (CallsMax * (ProcessFacts.BytesMax + KeyBytesMax)) + (ProcessesMax * (TextBytesMax + KeyBytesMax));

    /// <summary>Returns whether <see cref="Complete"/> may change an event of this kind of source, or remember something of it.</summary>
    public static bool Completes(EventWord dataset) => dataset?.Text == "auditd";

    /// <summary>Completes an event, if it is a record of the audit system.</summary>
    /// <param name="draft">The event.</param>
    /// <param name="peer">The address of the sender; null for none.</param>
    public void Complete(EventDraft draft, IpAddress? peer)
    {
        if (!Completes(draft.Dataset) || !IsOfAuditSystem(draft)) return;
        var type = AttributeOf(draft, "audit_type"u8);
        if (type is "EXECVE" or "1309" or "PROCTITLE" or "1327") AddCommandLine(draft, type is "EXECVE" or "1309");
        if (type is "PATH" or "1302" && AuditText.Value(draft.Text(EventField.Message), "name"u8) is { Length: > 0 } path)
            draft.SetText(EventField.FilePath, path); // In hexadecimal digits it would match no rule.
        if (type is "USER_CMD" or "1123" && AuditText.Value(draft.Text(EventField.Message), "cmd"u8) is { Length: > 0 } command)
            draft.SetText(EventField.ProcessCommandLine, command);
        if (AttributeOf(draft, "audit_id"u8) is not { Length: > 0 } id) return; // The journal leaves it out of the message.
        // Two hosts can have equal numbers. A host without a name in the line is known by its address.
        var host = $"{Cut(draft.Text(EventField.Host))} {peer}";
        if (type is "SYSCALL" or "1300")
        {
            AddCall(draft, host, id);
            return;
        }

        if (_calls.Find($"{host} {id}") is { } call) call.AddTo(draft);
    }

    /// <summary>
    /// Any account of a host can write a line that looks like a record, but it has the name of a program. Those of the audit system come
    /// from its own log without one, or from the programs that pass them on.
    /// </summary>
    private static bool IsOfAuditSystem(EventDraft draft)
    {
        var app = draft.Text(EventField.App);
        return app.IsEmpty || app.SequenceEqual("audisp-syslog"u8) || app.SequenceEqual("audispd"u8) || app.SequenceEqual("auditd"u8)
            || app.SequenceEqual("kernel"u8) || app.SequenceEqual("audit"u8);
    }

    private void AddCall(EventDraft draft, string host, string id)
    {
        if (_calls.Find($"{host} {id}") is not null) return; // The kernel writes one for each id.
        var (parent, process) = (AttributeOf(draft, "parent_pid"u8), draft.NumberOf(EventField.ProcessPid));
        if (_programs.Find($"{host} {parent}") is { } program)
        {
            _programs.Add($"{host} {parent}", program); // It is in use, so it stays longer than others.
            if (!draft.Has(EventField.ProcessParent)) draft.SetText(EventField.ProcessParent, program);
        }

        // On x86-64, i386 and arm64.
        var isNewProgram = AttributeOf(draft, "syscall"u8) is "59" or "322" or "11" or "221" or "execve" or "execveat";
        if (isNewProgram && process is { } pid && draft.Has(EventField.ProcessExecutable))
            _programs.Add($"{host} {pid}", Kept(draft.Text(EventField.ProcessExecutable)));
        _calls.Add($"{host} {id}", new(draft));
    }

    private static void AddCommandLine(EventDraft draft, bool isArguments)
    {
        if (draft.Has(EventField.ProcessCommandLine)) return;
        var message = draft.Text(EventField.Message);
        var line = isArguments ? AuditText.Arguments(message) : AuditText.Value(message, "proctitle"u8);
        if (line.Length > 0) draft.SetText(EventField.ProcessCommandLine, line);
    }

    private static string? AttributeOf(EventDraft draft, ReadOnlySpan<byte> name)
    {
        var attributes = draft.Attributes;
        return attributes.Find(name) ? Cut(attributes.Value) : null;
    }

    private static string Cut(ReadOnlySpan<byte> text) => EventText.Decode(text[..Math.Min(text.Length, AttributeBytesMax)]);

    private static byte[] Kept(ReadOnlySpan<byte> text) => text[..Math.Min(text.Length, TextBytesMax)].ToArray();

    /// <summary>What the record of a system call says about the process.</summary>
    private sealed class ProcessFacts(EventDraft call)
    {
        private static readonly EventField[] Texts =
            [EventField.ProcessExecutable, EventField.ProcessParent, EventField.UserName, EventField.UserId, EventField.RuleName];

        private static readonly string[] Attributes = ["parent_pid", "auid", "euid", "tty", "session", "command", "syscall"];

        private readonly byte[]?[] _texts = [.. Texts.Select(field => call.Has(field) ? Kept(call.Text(field)) : null)];
        private readonly string?[] _attributes = [.. Attributes.Select(name => AttributeOf(call, Encoding.UTF8.GetBytes(name)))];
        private readonly uint? _process = call.NumberOf(EventField.ProcessPid);

        public static long BytesMax => (Texts.Length * TextBytesMax) + (Attributes.Length * 2 * AttributeBytesMax);

        public void AddTo(EventDraft draft)
        {
            for (var i = 0; i < Texts.Length; i++)
                if (_texts[i] is { } text && !draft.Has(Texts[i])) draft.SetText(Texts[i], text);
            if (_process is { } process && !draft.Has(EventField.ProcessPid)) draft.SetNumber(EventField.ProcessPid, process);
            for (var i = 0; i < Attributes.Length; i++)
            {
                var name = Encoding.UTF8.GetBytes(Attributes[i]);
                if (_attributes[i] is not { } value || AttributeOf(draft, name) is not null) continue;
                draft.AddAttribute(name, Encoding.UTF8.GetBytes(value));
            }
        }
    }
}
