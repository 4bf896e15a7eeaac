using System.Buffers.Binary;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Journal;

/// <summary>Journals that systemd-journal-remote and systemd-journald write, read with journalctl.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class JournalInputTests : IDisposable
{
    private const string Writer = "/lib/systemd/systemd-journal-remote";
    private const string FirstBoot = "0123456789abcdef0123456789abcdef";
    private const string SecondBoot = "1123456789abcdef0123456789abcdef";

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-journal-").FullName;
    private readonly MessageSink _sink = new();
    private int _written;

    public JournalInputTests() => Directory.CreateDirectory(At("journal"));

    private JournalOptions Options => new("journal") { JournalDirectory = At("journal") };

    [ToolFact(Writer)]
    public async Task An_entry_is_a_message_with_what_the_journal_knows_of_it()
    {
        byte[] message = [.. "line one\nline "u8, 0xff, 0, .. "two"u8];
        await WriteAsync("a", FirstBoot, message);
        await using var input = Start();
        await _sink.WaitAsync(1);
        var (bytes, _, known) = _sink.Messages[0];
        Assert.Equal(message, bytes);
        Assert.False(known!.MayHaveHeader);
        Assert.Equal(["web-1", "sshd", "77"], new[] { known.Host, known.App, known.ProcId }.Select(Text));
        Assert.Equal((4, 6, 1_798_052_078_000_001_000L), (known.Facility, known.Severity, known.Time));
        Assert.Equal(["unit=ssh.service", "uid=0"], known.Labels.Select(label => $"{Text(label.Name)}={Text(label.Value)}"));
    }

    [ToolFact(Writer)]
    public async Task An_envelope_is_split_before_the_size_limit()
    {
        await WriteAsync("a", FirstBoot, EnvelopeTests.EnvelopeOf(EnvelopeTests.Records), "last");
        await using (Start()) await _sink.SeeAsync("last");
        Assert.Equal([.. EnvelopeTests.Records, "last"], _sink.Texts);
    }

    [ToolFact(Writer)]
    public async Task A_crash_before_the_position_is_saved_repeats_no_entry()
    {
        await WriteAsync("a", FirstBoot, "saved");
        await using (Start()) await _sink.WaitAsync(1);
        _sink.KeepPositionsUnsaved();
        await WriteAsync("a", FirstBoot, "stored");
        await using (Start()) await _sink.SeeAsync("stored");

        await WriteAsync("a", SecondBoot, "new");
        await using (Start()) await _sink.SeeAsync("new");

        Assert.Equal(["saved", "stored", "new"], _sink.Texts);
    }

    [ToolFact(Writer)]
    public async Task A_journal_that_is_reverted_to_a_snapshot_loses_no_new_entry()
    {
        await WriteAsync("a", FirstBoot, "saved");
        await using (Start()) await _sink.WaitAsync(1);
        File.Copy(At("journal", "a.journal"), At("snapshot"));
        _sink.KeepPositionsUnsaved();
        await WriteAsync("a", FirstBoot, "two", "three");
        await using (Start()) await _sink.WaitAsync(3);

        File.Copy(At("snapshot"), At("journal", "a.journal"), overwrite: true);
        await WriteAsync("a", FirstBoot, "other two");
        await using (Start()) await Wait.UntilAsync(() => _sink.Texts.Count + _sink.Repeats == 4);
        Assert.Equal(["saved", "two", "three", "other two"], _sink.Texts);

        // The journal has an entry with the number of the old mark again, but another one.
        await WriteAsync("a", FirstBoot, "other three", "four");
        await using (Start()) await _sink.SeeAsync("four");
        Assert.Equal(["other two", "other three", "four"], _sink.Texts.Skip(3));
    }

    [ToolFact(Writer)]
    public async Task After_a_stop_and_a_start_of_the_machine_it_goes_on_with_the_next_entry()
    {
        await WriteAsync("a", FirstBoot, "one", "two");
        await using (Start())
        {
            await _sink.WaitAsync(2);
            await WriteAsync("a", FirstBoot, "three");
            await _sink.WaitAsync(3);
        }

        await WriteAsync("a", FirstBoot, "four");
        await WriteAsync("a", SecondBoot, "five");
        await using var input = Start();
        Assert.Equal(["one", "two", "three", "four", "five"], await _sink.WaitAsync(5));
        await WriteAsync("a", SecondBoot, "six");
        Assert.Equal(["one", "two", "three", "four", "five", "six"], await _sink.WaitAsync(6));
        Assert.Equal((0, true), (input.Input.Lost, input.Gaps.IsEmpty));
    }

    [ToolFact(Writer)]
    public async Task Entries_that_were_deleted_unread_are_a_loss_and_reading_goes_on()
    {
        await WriteAsync("a", FirstBoot, "one");
        await using (Start()) await _sink.WaitAsync(1);
        await WriteAsync("a", FirstBoot, "two");
        File.Delete(At("journal", "a.journal"));
        await WriteAsync("b", FirstBoot, "three");
        await using var input = Start();
        Assert.Equal(["one", "three"], await _sink.WaitAsync(2));
        Assert.Equal(0, input.Input.Lost); // The files have sequences of their own, so the number is not known.
        Assert.StartsWith("an unknown number of journal entries", Assert.Single(input.Gaps.Texts()), StringComparison.Ordinal);
    }

    [ToolFact(Writer)]
    public async Task Only_the_chosen_entries_are_read_and_another_choice_is_no_loss()
    {
        await WriteAsync("a", FirstBoot, "one");
        await using (Start(Options with { Units = ["other.service"] })) await Wait.UntilAsync(() => File.Exists(At("state", "position")));
        Assert.Empty(_sink.Texts);
        await using (Start(Options with { Units = ["ssh.*"], Identifiers = ["sshd"] })) await _sink.WaitAsync(1);
        await WriteAsync("a", FirstBoot, "two");
        await using var input = Start(Options with { Identifiers = ["sshd", "cron"] });
        Assert.Equal(["one", "two"], await _sink.WaitAsync(2));
        Assert.Equal((0, true), (input.Input.Lost, input.Gaps.IsEmpty));
    }

    [ToolFact(Writer)]
    public async Task From_the_end_old_entries_are_left_out()
    {
        await WriteAsync("a", FirstBoot, "one", "two");
        var options = Options with { From = FirstRead.End };
        await using (Start(options)) await Wait.UntilAsync(() => File.Exists(At("state", "position")));
        await WriteAsync("a", FirstBoot, "three");
        await using var input = Start(options);
        Assert.Equal(["three"], await _sink.WaitAsync(1));
    }

    [ToolFact(OwnJournald.Program, asRoot: true, also: "systemd-cat")]
    public async Task What_systemd_cat_writes_arrives_also_while_the_input_is_stopped()
    {
        await using var journald = await OwnJournald.StartAsync(At("journal"));
        var options = Options with { Identifiers = ["shop"] };
        await journald.CatAsync("other", "not chosen");
        await journald.CatAsync("shop", "one");
        await using (Start(options))
        {
            await _sink.WaitAsync(1);
            await journald.CatAsync("shop", "two");
            await _sink.WaitAsync(2);
        }

        await journald.CatAsync("shop", "three");
        await using var input = Start(options);
        Assert.Equal(["one", "two", "three"], await _sink.WaitAsync(3));
        var known = _sink.Messages[0].Known!;
        Assert.Equal(("shop", 4), (Text(known.App), known.Severity));
        Assert.Contains("uid=0", known.Labels.Select(label => $"{Text(label.Name)}={Text(label.Value)}"));
        Assert.Equal((0, true), (input.Input.Lost, input.Gaps.IsEmpty));
    }

    [ToolFact("journalctl")]
    public async Task When_journalctl_fails_the_run_fails_with_its_words()
    {
        var options = Options with { JournalDirectory = At("none") };
        using var input = options.Create(new(0, _sink, TimeProvider.System) { StateDirectory = At("state") });
        input.Open();
        var failure = await Assert.ThrowsAsync<IOException>(() => input.RunAsync(CancellationToken.None).WaitAsync(Wait.Hang));
        Assert.Contains("No such file or directory", failure.Message, StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static string Text(ReadOnlyMemory<byte> bytes) => Encoding.UTF8.GetString(bytes.Span);

    private string At(params string[] parts) => Path.Combine([_directory, .. parts]);

    private RunningInput Start(JournalOptions? options = null) => new(options ?? Options, _sink, At("state"));

    private Task WriteAsync(string journal, string boot, params string[] messages) =>
        WriteAsync(journal, boot, [.. messages.Select(Encoding.UTF8.GetBytes)]);

    private async Task WriteAsync(string journal, string boot, params byte[][] messages)
    {
        await using (var file = File.Create(At("export")))
        {
            foreach (var message in messages)
            {
                var second = _written++;
                file.Write(Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"""
                    __REALTIME_TIMESTAMP={1_798_052_078_000_005 + (second * 1_000_000L)}
                    __MONOTONIC_TIMESTAMP={1_000_000 + (second * 1_000_000L)}
                    _BOOT_ID={boot}
                    _SOURCE_REALTIME_TIMESTAMP={1_798_052_078_000_001 + (second * 1_000_000L)}
                    _HOSTNAME=web-1
                    _SYSTEMD_UNIT=ssh.service
                    _UID=0
                    _PID=77
                    _COMM=sshd-session
                    SYSLOG_IDENTIFIER=sshd
                    SYSLOG_FACILITY=4
                    PRIORITY=6
                    MESSAGE

                    """)));
                var length = new byte[sizeof(long)];
                BinaryPrimitives.WriteInt64LittleEndian(length, message.Length);
                file.Write([.. length, .. message, .. "\n\n"u8]);
            }
        }

        string[] arguments = [$"--output={At("journal", journal + ".journal")}", At("export")];
        using var writer = Process.Start(new ProcessStartInfo(Writer, arguments) { RedirectStandardError = true })!;
        var error = await writer.StandardError.ReadToEndAsync();
        await writer.WaitForExitAsync();
        Assert.True(writer.ExitCode == 0, error);
    }
}
