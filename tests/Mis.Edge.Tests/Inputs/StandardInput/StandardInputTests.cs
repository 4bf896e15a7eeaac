using System.IO.Pipes;
using Massif.Domain;
using Massif.Mis.Edge.Inputs.StandardInput;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.StandardInput;

public sealed class StandardInputTests
{
    private readonly MessageSink _sink = new();

    [Fact]
    public async Task Lines_are_messages_and_the_last_one_ends_with_the_input()
    {
        using var writer = new AnonymousPipeServerStream(PipeDirection.Out);
        using var reader = new AnonymousPipeClientStream(PipeDirection.In, writer.ClientSafePipeHandle);
        var options = new StandardInputOptions("stdin") { Messages = new() { BytesMax = 480 }, Host = "web-1" };
        using var input = new StandardInputReader(options, new(0, _sink, TimeProvider.System), () => reader);
        using var cancel = new CancellationTokenSource();
        input.Open();
        var running = input.RunAsync(cancel.Token);
        writer.Write("one\nt"u8);
        Assert.Equal(["one"], await _sink.WaitAsync(1));
        writer.Write("wo\n"u8);
        for (var i = 0; i < 1024; i++) writer.Write(Enumerable.Repeat((byte)'x', 1024).ToArray());
        writer.Write("\nlast"u8);
        await _sink.WaitAsync(3);
        writer.Dispose();
        Assert.Equal(["one", "two", new string('x', 481), "last"], await _sink.WaitAsync(4));
        Assert.Equal("web-1"u8, _sink.Messages[0].Known!.Host.Span);
        Assert.False(running.IsCompleted);
        await cancel.CancelAsync();
        await running.WaitAsync(Wait.Hang);
    }

    [Fact]
    public async Task Compressed_input_is_read_and_its_truncation_is_a_gap()
    {
        using var stream = new MemoryStream(Convert.FromBase64String(Files.PackedLogs.Gzip)[..^2]);
        var gaps = new Edge.Inputs.InputGaps();
        using var input = new StandardInputReader(new("stdin"), new(0, _sink, TimeProvider.System) { Gaps = gaps }, () => stream);
        using var cancel = new CancellationTokenSource();
        input.Open();
        var running = input.RunAsync(cancel.Token);
        await Wait.UntilAsync(() => Task.FromResult(!gaps.IsEmpty), () => "no gap");
        Assert.Equal(["one", "two"], _sink.Texts);
        await cancel.CancelAsync();
        await running.WaitAsync(Wait.Hang);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("shop", false)]
    public void A_line_of_a_known_program_has_no_header(string app, bool mayHaveHeader) =>
        Assert.Equal(mayHaveHeader, new StandardInputOptions("stdin") { App = app }.Facts.MayHaveHeader);

    [Fact]
    public void There_can_be_only_one()
    {
        using var made = new MadeDomain();
        MadeDomain.Edit(made.Node("edge1"), "  syslog:\n", "  stdin: [{name: a}, {name: b}]\n  syslog:\n");
        var error = Assert.Single(NodeConfig.Check(made.Node("edge1"), EdgeOptions.Read));
        Assert.Equal(("edge.stdin", "has 2 items", "a list of 1 to 1 items"), (error.Key, error.Message, error.AllowedRange));
    }
}
