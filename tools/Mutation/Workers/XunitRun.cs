using System.Globalization;
using System.Reflection;
using Xunit;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Massif.Mutation.Workers;

/// <summary>Runs one test through xUnit, with its fixtures, and tells a failed assertion from any other failure.</summary>
internal static class XunitRun
{
    /// <summary>Frames of a stray exception that are reported: enough to see where the test met it.</summary>
    private const int FramesMax = 8;

    public static Reply Run(Assembly assembly, TestRequest test)
    {
        using var framework = new XunitTestFramework(new NullMessageSink());
        using var discoverer = framework.GetDiscoverer(Reflector.Wrap(assembly));
        var discovery = new Recorder<IDiscoveryCompleteMessage>();
        discoverer.Find(test.Class, includeSourceInformation: false, discovery, new DefaultOptions());
        var cases = discovery.WaitForAll().OfType<ITestCaseDiscoveryMessage>()
            .Select(message => message.TestCase)
            .Where(found => found.TestMethod.Method.Name == test.Method && HasArguments(found, test.Arguments))
            .ToList();
        if (cases.Count == 0)
            return new(Outcome.NotRun, $"xUnit finds no case {test.Method}({string.Join(", ", test.Arguments)})");

        using var executor = framework.GetExecutor(assembly.GetName());
        var execution = new Recorder<ITestAssemblyFinished>();
        executor.RunTests(cases, execution, new DefaultOptions());
        return Judge(execution.WaitForAll());
    }

    private static Reply Judge(List<IMessageSinkMessage> messages)
    {
        // An assertion may be wrapped, by a task or together with the failure of a Dispose.
        if (messages.OfType<ITestFailed>().FirstOrDefault(failed => failed.ExceptionTypes.Any(IsAssertion)) is { } assertion)
            return new(Outcome.CheckFailed, Describe(assertion));
        if (messages.OfType<IFailureInformation>().FirstOrDefault() is { } failure) return new(Outcome.Threw, Describe(failure));
        if (messages.OfType<ITestSkipped>().FirstOrDefault() is { } skipped)
            return new(Outcome.NotRun, $"skipped: {skipped.Reason}");
        return new(Outcome.Passed);
    }

    private static bool IsAssertion(string exceptionType) => typeof(Assert).Assembly.GetType(exceptionType) is not null;

    private static string Describe(IFailureInformation failure)
    {
        var frames = (failure.StackTraces[^1] ?? "").Split('\n')
            .Where(frame => frame.Contains("Massif.", StringComparison.Ordinal));
        return string.Join('\n', frames.Take(FramesMax).Prepend($"{failure.ExceptionTypes[^1]}: {failure.Messages[^1]}"));
    }

    private static bool HasArguments(ITestCase found, string[] arguments) =>
        arguments.Length == 0
        || (found.TestMethodArguments ?? [])
            .Select(argument => Convert.ToString(argument, CultureInfo.InvariantCulture))
            .SequenceEqual(arguments, StringComparer.OrdinalIgnoreCase);

    /// <summary>Collects xUnit's messages up to one of a type.</summary>
    private sealed class Recorder<TLast> : Xunit.LongLivedMarshalByRefObject, IMessageSink
    {
        private readonly List<IMessageSinkMessage> _messages = [];
        private readonly TaskCompletionSource _complete = new();

        public bool OnMessage(IMessageSinkMessage message)
        {
            _messages.Add(message); // xUnit sends them one at a time.
            if (message is TLast) _complete.SetResult();
            return true;
        }

        public List<IMessageSinkMessage> WaitForAll()
        {
            _complete.Task.Wait();
            return _messages;
        }
    }

    private sealed class DefaultOptions : ITestFrameworkDiscoveryOptions, ITestFrameworkExecutionOptions
    {
        private readonly Dictionary<string, object?> _values = [];

        public TValue GetValue<TValue>(string name) => _values.GetValueOrDefault(name) is TValue value ? value : default!;

        public void SetValue<TValue>(string name, TValue value) => _values[name] = value;
    }
}
