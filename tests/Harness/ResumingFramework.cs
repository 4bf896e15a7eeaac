using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Massif.Tests.Support;

/// <summary>The xUnit framework of every test assembly. It resumes a run if <c>MASSIF_TEST_PASSED</c> names a file.</summary>
public sealed class ResumingFramework(IMessageSink diagnostics) : XunitTestFramework(diagnostics)
{
    protected override ITestFrameworkExecutor CreateExecutor(AssemblyName assemblyName) =>
        Environment.GetEnvironmentVariable("MASSIF_TEST_PASSED") is { Length: > 0 } record
            ? new ResumingExecutor(record, assemblyName, SourceInformationProvider, DiagnosticMessageSink)
            : base.CreateExecutor(assemblyName);
}

/// <summary>Records each test case as soon as it has passed, and reports the recorded ones as passed without running them.</summary>
/// <remarks>
/// A line of the record has the id of a case and its number of tests, which exceeds 1 for a theory whose rows xUnit cannot serialize.
/// The last line about a case is valid, and 0 revokes a pass.
/// </remarks>
public sealed class ResumingExecutor(string record, AssemblyName name, ISourceInformationProvider sources, IMessageSink diagnostics)
    : XunitTestFrameworkExecutor(name, sources, diagnostics)
{
    protected override void RunTestCases(
        IEnumerable<IXunitTestCase> testCases, IMessageSink executionMessageSink, ITestFrameworkExecutionOptions executionOptions)
    {
        var passed = new Dictionary<string, int>();
        foreach (var line in File.Exists(record) ? File.ReadLines(record) : [])
            if (line.Split(' ') is [var id, var text] && int.TryParse(text, CultureInfo.InvariantCulture, out var tests))
                passed[id] = tests;

        var cases = testCases.Select(one =>
            passed.GetValueOrDefault(one.UniqueID) is > 0 and var count ? new PassedCase(one, count, DiagnosticMessageSink) : one);
        base.RunTestCases([.. cases], new Recorder(record, executionMessageSink), executionOptions);
    }

    /// <summary>Takes the place of a case in its class, because VSTest ignores a result that arrives outside of one.</summary>
    [SuppressMessage("Extensibility", "xUnit3001", Justification = "It is created in the executor, and never serialized.")]
    private sealed class PassedCase(IXunitTestCase original, int tests, IMessageSink diagnostics)
        : XunitTestCase(diagnostics, TestMethodDisplay.ClassAndMethod, TestMethodDisplayOptions.None, original.TestMethod)
    {
        public override Task<RunSummary> RunAsync(
            IMessageSink diagnosticMessageSink,
            IMessageBus messageBus,
            object[] constructorArguments,
            ExceptionAggregator aggregator,
            CancellationTokenSource cancellationTokenSource)
        {
            const string Output = "Passed in an earlier run.";
            messageBus.QueueMessage(new TestCaseStarting(original));
            for (var i = 0; i < tests; i++)
            {
                var test = new XunitTest(original, original.DisplayName);
                messageBus.QueueMessage(new TestStarting(test));
                messageBus.QueueMessage(new TestPassed(test, 0, Output));
                messageBus.QueueMessage(new TestFinished(test, 0, Output));
            }

            messageBus.QueueMessage(new TestCaseFinished(original, 0, tests, 0, 0));
            return Task.FromResult(new RunSummary { Total = tests });
        }

        protected override string GetUniqueID() => original.UniqueID;
    }

    /// <summary>xUnit sends the messages one at a time.</summary>
    private sealed class Recorder(string record, IMessageSink next) : Xunit.LongLivedMarshalByRefObject, IMessageSink
    {
        private readonly Dictionary<string, int> _passes = [];

        public bool OnMessage(IMessageSinkMessage message)
        {
            switch (message)
            {
                case ITestPassed { TestCase.UniqueID: var id }:
                    _passes[id] = _passes.GetValueOrDefault(id) + 1;
                    break;

                // A cancelled case ends without a failure too, so the passes are counted.
                case ITestCaseFinished done when _passes.GetValueOrDefault(done.TestCase.UniqueID) == done.TestsRun:
                    Append(done.TestCase, done.TestsRun);
                    break;

                // This includes the cleanup of a fixture, which fails after its tests have passed.
                case IFailureInformation and IExecutionMessage failure:
                    foreach (var one in failure.TestCases)
                    {
                        _passes.Remove(one.UniqueID);
                        Append(one, 0);
                    }

                    break;
            }

            return next.OnMessage(message);
        }

        private void Append(ITestCase testCase, int tests) => File.AppendAllLines(record, [$"{testCase.UniqueID} {tests}"]);
    }
}
