using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>Keeps what replicas answer to a question for a minute, for all browsers whose visitors may see the same.</summary>
internal sealed class KeptAnswers<T>(TimeProvider time) : IDisposable
    where T : class
{
    private const int Most = 100;
    private static readonly TimeSpan Kept = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan AskedAgain = TimeSpan.FromSeconds(5); // After no answer.
    private readonly Dictionary<string, (T? Answer, DateTimeOffset At)> _answers = new(StringComparer.Ordinal);
    private readonly SemaphoreSlim _gate = new(1);

    /// <summary>Returns an answer of the last minute; null if the replicas have never answered.</summary>
    /// <param name="client">Asks for a visitor.</param>
    /// <param name="ask">Asks at a time. Null if the replicas do not answer: then the last answer stays.</param>
    /// <param name="cancel">Ends the wait for others who ask.</param>
    public async Task<T?> GetAsync(UserClient client, Func<DateTimeOffset, Task<T?>> ask, CancellationToken cancel)
    {
        var key = client.Limit ?? "";
        await _gate.WaitAsync(cancel);
        try
        {
            var now = time.GetUtcNow();
            var (last, at) = _answers.GetValueOrDefault(key);
            if (now - at < (last is null ? AskedAgain : Kept)) return last;
            var answer = await ask(now) ?? last;
            if (_answers.Count >= Most) _answers.Clear();
            _answers[key] = (answer, now);
            return answer;
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <inheritdoc />
    public void Dispose() => _gate.Dispose();
}
