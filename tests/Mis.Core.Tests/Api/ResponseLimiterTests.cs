using System.IO.Pipelines;
using System.Text;
using System.Text.Json;
using Massif.Mis.Core.Api;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Tests;

/// <summary>Answers of several clients, whose bodies are read or not as the test wants.</summary>
public sealed class ResponseLimiterTests
{
    private const int Large = 2 * ResponseLimiter.SmallBytes;

    private readonly CoreApiLimits _limits = PatientLimits.Value with
    {
        AnswersAtOnce = 2,
        AnswersPerClientAtOnce = 1,
        AnswersWaitingBytesMax = 5 * Large,
        AnswersWaitingBytesPerClientMax = 3 * Large - 1,
    };

    private readonly List<string> _refused = [];
    private readonly ResponseLimiter _answers;

    public ResponseLimiterTests() => _answers = new(_limits, _refused.Add);

    [Fact]
    public async Task An_answer_that_gets_no_turn_in_time_says_which_limit_was_reached()
    {
        var (one, two, three) = (Client("one"), Client("two"), Client("three"));
        var disk = new TaskCompletionSource();
        var slow = Task.WhenAll(MakeSlowly(one), MakeSlowly(two));
        Assert.Equal("timed out: one is at its limit of 1 concurrent requests", await ErrorAsync(one));
        Assert.Equal("timed out: the core is at its limit of 2 concurrent requests", await ErrorAsync(three));
        Assert.Equal(["client_answers", "answers_at_once"], _refused);
        disk.SetResult();
        await slow;
        Assert.Equal("", await ErrorAsync(three, inTime: true));

        Task MakeSlowly(ApiClient client) => _answers.AnswerAsync(Request(client, new MemoryStream()), async json =>
        {
            await disk.Task;
            json.WriteStringValue("");
        }, default);
    }

    [Fact]
    public async Task Answers_that_one_client_does_not_read_leave_room_for_those_of_others()
    {
        var (one, two) = (Client("one"), Client("two"));
        var options = new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 0);
        Pipe[] unread = [new(options), new(options)];
        var waiting = unread.Select(pipe => AnswerAsync(one, pipe.Writer.AsStream(), Large)).ToArray();
        Assert.Equal("too many unread responses for one", await ErrorAsync(one, Large, inTime: true));
        Assert.Equal("", await ErrorAsync(one, inTime: true)); // A small one.
        Assert.Equal("", await ErrorAsync(two, Large, inTime: true));
        Assert.Equal(["client_answers_waiting"], _refused);
        Assert.DoesNotContain(waiting, answer => answer.IsCompleted);

        foreach (var body in unread) await body.Reader.CompleteAsync();
        await Task.WhenAll(waiting);
        Assert.Equal("", await ErrorAsync(one, Large, inTime: true));
    }

    [Fact]
    public async Task A_core_gets_its_response_while_operators_use_all_turns_and_bytes()
    {
        var options = new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 0);
        var unread = Enumerable.Range(0, 4).Select(_ => new Pipe(options)).ToList();
        var waiting = unread.Select((pipe, i) => AnswerAsync(Client($"operator/{i}"), pipe.Writer.AsStream(), Large)).ToList();
        Assert.Equal("too many unread responses", await ErrorAsync(Client("operator/a"), Large, inTime: true));
        var disk = new TaskCompletionSource();
        waiting.AddRange([MakeSlowly("operator/a"), MakeSlowly("operator/b")]);
        Assert.StartsWith("timed out: the core", await ErrorAsync(Client("operator/c")), StringComparison.Ordinal);

        Assert.Equal("", await ErrorAsync(Client("core/core2"), Large));

        disk.SetResult();
        foreach (var body in unread) await body.Reader.CompleteAsync();
        await Task.WhenAll(waiting);

        Task MakeSlowly(string name) =>
            _answers.AnswerAsync(Request(Client(name), new MemoryStream()), _ => new ValueTask(disk.Task), default);
    }

    private ApiClient Client(string name) => new(name, _limits);

    private static DefaultHttpContext Request(ApiClient client, Stream body)
    {
        var context = new DefaultHttpContext();
        context.Features.Set(client);
        context.Response.Body = body;
        return context;
    }

    private Task AnswerAsync(ApiClient client, Stream body, int length, CancellationToken cancel = default) =>
        _answers.AnswerAsync(Request(client, body), json => json.WriteStringValue(new string('x', length)), cancel);

    /// <summary>Asks, and returns the error; nothing when there is an answer.</summary>
    private async Task<string> ErrorAsync(ApiClient client, int length = 1, bool inTime = false)
    {
        using var body = new MemoryStream();
        using var time = new CancellationTokenSource();
        var answered = AnswerAsync(client, body, length, time.Token);
        if (!inTime) await time.CancelAsync(); // It waits for its turn by now.
        await answered;
        var answer = JsonElement.Parse(Encoding.UTF8.GetString(body.ToArray()));
        return answer.ValueKind == JsonValueKind.Object ? answer.GetProperty("error").GetString()! : "";
    }
}
