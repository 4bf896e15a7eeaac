using System.Text;
using System.Text.Json;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Tests.Parsers;

namespace Massif.Mis.Edge.Tests.Inputs.Kubernetes;

/// <summary>A trace in the log of a pod is one event, and the lines around it are others.</summary>
public sealed class StackTraceTests
{
    private const string Python = "Traceback (most recent call last):\n  File \"shop.py\", line 8, in buy\n    charge()\n";
    private const string Goroutine = "goroutine 31 [running]:\nshop.(*Cart).Buy(0x0, {0x1, 0x2})\n\t/src/cart.go:12 +0x1d";

    [Theory]
    [InlineData($"2026/12/01 10:00:00 http: panic serving 192.0.2.7:50: nil map\n{Goroutine}\npanic({{0x6, 0x7}})\n\t/go/panic.go:7")]
    [InlineData($"http2: panic serving 192.0.2.7:50: nil\n{Goroutine}\n...4 frames elided...\ncreated by a.b in goroutine 1\n\t/a.go:1")]
    [InlineData($"fatal error: concurrent map writes\n\n{Goroutine}\n\n{Goroutine}")]
    [InlineData($"fatal error: stack overflow\n\nruntime stack:\nruntime.throw({{0x1, 0x2}})\n\t/go/panic.go:7\n\n{Goroutine}")]
    [InlineData($"panic: nil map\n[signal SIGSEGV: segmentation violation]\n\n{Goroutine}")]
    [InlineData("panic: nil map\n\ngoroutine 1 [running] {request: 42}:\nmain.main()\n\t/a.go:3")]
    [InlineData(Goroutine)]
    [InlineData($"{Python}yaml.scanner.ScannerError: no mapping here\n  in \"cart.yaml\", line 1, column 5:\n    a: b: c\n        ^")]
    [InlineData($"{Python}  File \"pay.py\", line 2, in charge\n    send('a\\nb')\n    ^^^^\nKeyError: 1")]
    [InlineData($"{Python}KeyError: 1\n\nDuring handling of the above exception, another exception occurred:\n\n{Python}OSError: 2")]
    [InlineData($"{Python}KeyError: 1\n\nThe above exception was the direct cause of the following exception:\n\n{Python}OSError: 2")]
    [InlineData($"ERROR:shop:{Python}KeyError: 1")]
    [InlineData($"Exception in thread worker:\n{Python}KeyError: 1")]
    [InlineData("failed\n  + Exception Group Traceback (most recent call last):\n  | ExceptionGroup: two\n    +------------")]
    [InlineData("System.IO.IOException: full\n   at A.B()\n--- End of stack trace from previous location ---\n   at C.D()")]
    [InlineData("Error: refused\n    at connect (net.js:1:2) {\n  code: 'ECONNREFUSED'\n}")]
    [InlineData("PHP Fatal error:  Uncaught Exception: no in /a.php:3\nStack trace:\n#0 /a.php(7): buy()\n#1 {main}\n  thrown in /a.php")]
    [InlineData("thread 'main' panicked at src/main.rs:2:5:\nno cart\nstack backtrace:\n   0: buy\nnote: Some details are omitted")]
    [InlineData("thread 'main' panicked at src/main.rs:2:5:\nno cart\nnote: run with `RUST_BACKTRACE=1` to display a backtrace")]
    public void A_trace_is_one_event(string trace)
    {
        string[] events = ["started", trace, "served in time (3 ms)", trace, trace, "#1 in the queue", "}"];
        if (trace == Goroutine) events = [.. events.Distinct()]; // A dump has several.
        Assert.Equal(events, Split(events, line => $"{PodFixture.Time} stderr F {line}"));
        Assert.Equal(events, Split(events, InDocker));
    }

    private static string InDocker(string line) =>
        JsonSerializer.Serialize(new { log = line + "\n", stream = "stderr", time = PodFixture.Time });

    private static List<string> Split(string[] events, Func<string, string> wrap)
    {
        var bytes = Encoding.UTF8.GetBytes(string.Concat(events.SelectMany(text => text.Split('\n')).Select(line => wrap(line) + "\n")));
        var splitter = new LogSplitter(10_000, LineRule.StackTraces, 100_000);
        List<string> messages = [];
        for (var place = default(LogPlace); splitter.TryTake(bytes, place, FileEnd.Final, out var part); place = part.Next)
        {
            if (part.Message.IsEmpty) continue;
            messages.Add(new ParsedLine(Encoding.UTF8.GetString(part.Message.Span), "app", headerOnly: true)["message"]);
        }

        return messages;
    }
}
