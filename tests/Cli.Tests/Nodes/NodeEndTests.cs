using Massif.Reb.Protocol;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Cli.Tests;

/// <summary>The last message of a node and its exit code, which decides whether a service manager restarts it.</summary>
public sealed class NodeEndTests
{
    [Fact]
    public void A_disk_that_fails_is_told_apart_from_an_error_of_the_program()
    {
        var log = new LastLine();
        var cause = new IOException("Input/output error");
        Assert.Equal(3, NodeExit.Explain(DiskFailedException.Unreadable("/data/journal_1", 4096, cause), log));
        Assert.Contains(
            "/data/journal_1 cannot be read at byte 4096: Input/output error. Exiting",
            log.Text,
            StringComparison.Ordinal);
        Assert.Contains("start with an empty one", log.Text, StringComparison.Ordinal);

        Assert.Equal(1, NodeExit.Explain(new InvariantViolationException("Invariant does not hold: x"), log));
        Assert.Contains("an internal invariant was violated", log.Text, StringComparison.Ordinal);

        Assert.Equal(1, NodeExit.Explain(new IOException("127.0.0.1:5514: gone"), log));
        Assert.Equal("the node is exiting: 127.0.0.1:5514: gone", log.Text);

        Assert.Equal(0, NodeExit.Explain(null, log));
        Assert.Equal("stopping", log.Text);
    }

    private sealed class LastLine : ILogger
    {
        public string Text { get; private set; } = "";

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Text = formatter(state, exception);
    }
}
