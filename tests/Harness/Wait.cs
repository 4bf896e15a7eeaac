using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Massif.Tests.Support;

/// <summary>Lets tests wait for an event instead of a fixed time.</summary>
public static class Wait
{
    /// <summary>Time limit that only a hanging test reaches, even on a busy machine.</summary>
    /// <remarks>A run that expects failures, such as that of the mutants, sets fewer seconds in MASSIF_TEST_WAIT_TIMEOUT.</remarks>
    public static readonly TimeSpan Hang = int.TryParse(Environment.GetEnvironmentVariable("MASSIF_TEST_WAIT_TIMEOUT"), out var seconds)
        ? TimeSpan.FromSeconds(seconds)
        : TimeSpan.FromMinutes(5);

    /// <summary>The command between two checks of a shell loop that waits for an event.</summary>
    public const string ShellPause = "sleep 0.2";

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(200);

    /// <summary>Checks a condition repeatedly until it is true.</summary>
    public static Task UntilAsync(Func<bool> holds, [CallerArgumentExpression(nameof(holds))] string condition = "") =>
        UntilAsync(() => Task.FromResult(holds()), () => $"never true: {condition}");

    /// <summary>Checks a condition repeatedly until it is true.</summary>
    /// <param name="holds">The condition.</param>
    /// <param name="why">Returns the reason for the failure message.</param>
    public static async Task UntilAsync(Func<Task<bool>> holds, Func<string> why)
    {
        var began = Stopwatch.GetTimestamp();
        for (var pause = FirstPause; !await holds(); pause = pause * 2 < LongestPause ? pause * 2 : LongestPause)
        {
            if (Stopwatch.GetElapsedTime(began) > Hang) Assert.Fail(why());
            await Task.Delay(pause);
        }
    }

    /// <summary>Returns a shell command that checks a condition repeatedly until it is true.</summary>
    public static string InShell(string condition) => $"until {condition}; do sleep 0.05; done";

    /// <summary>Waits for a task, and fails if it hangs.</summary>
    public static async Task ForAsync(Task task, [CallerArgumentExpression(nameof(task))] string what = "")
    {
        await task.WaitAsync(Hang).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Assert.True(task.IsCompleted, $"never ended: {what}");
        await task;
    }

    /// <summary>Waits for the result of a task, and fails if it hangs.</summary>
    public static async Task<T> ForAsync<T>(Task<T> task, [CallerArgumentExpression(nameof(task))] string what = "")
    {
        await ForAsync((Task)task, what);
        return await task;
    }
}
