using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Massif.Integration.Tests.Launcher;

/// <summary>Runs the tests of <see cref="Probe"/> several times with one record.</summary>
public sealed class ResumingExecutorTests : IDisposable
{
    private static readonly List<string> Ran = [];
    private static string _failing = "";

    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task Only_what_has_not_passed_runs_again_and_all_passes_count()
    {
        Assert.Equal(("a b x y", 3), await RunAsync(failing: "b"));
        Assert.Equal(("b", 4), await RunAsync());
        Assert.Equal(("", 4), await RunAsync());
    }

    [Fact]
    public async Task Rows_without_an_id_of_their_own_pass_only_together()
    {
        await RunAsync(failing: "y");
        Assert.Equal(("x y", 4), await RunAsync());
    }

    [Fact]
    public async Task A_failed_cleanup_revokes_the_passes()
    {
        await RunAsync(failing: "cleanup");
        Assert.Equal(("a b x y", 4), await RunAsync());
    }

    [Fact]
    public async Task A_cancelled_run_records_nothing_that_did_not_run()
    {
        await RunAsync(cancelAfter: "x");
        Assert.EndsWith("x y", (await RunAsync()).Ran, StringComparison.Ordinal);
    }

    /// <summary>Returns the rows that ran, and the number of passes that were reported.</summary>
    private async Task<(string Ran, int Passed)> RunAsync(string failing = "", string cancelAfter = "")
    {
        Ran.Clear();
        _failing = failing;
        var (assembly, silent) = (Assembly.GetExecutingAssembly().GetName(), new NullMessageSink());
        using var framework = new XunitTestFramework(silent);
        using var discoverer = framework.GetDiscoverer(Reflector.Wrap(Assembly.GetExecutingAssembly()));
        var found = new Sink<IDiscoveryCompleteMessage>(() => true);
        discoverer.Find(typeof(Probe).FullName, includeSourceInformation: false, found, new Options());
        var cases = (await found.Messages).OfType<ITestCaseDiscoveryMessage>().Select(message => message.TestCase);

        using var executor = new ResumingExecutor(_directory["record"], assembly, framework.SourceInformationProvider, silent);
        var results = new Sink<ITestAssemblyFinished>(() => !Ran.Contains(cancelAfter));
        executor.RunTests(cases, results, new Options());

        // VSTest ignores results outside of a class.
        var passed = (await results.Messages).SkipWhile(message => message is not ITestClassStarting).OfType<ITestPassed>().Count();
        return (string.Join(' ', Ran.Order(StringComparer.Ordinal)), passed);
    }

#pragma warning disable xUnit1000 // Private, so that only the tests above find it.
    private sealed class Probe : IClassFixture<Probe.Fixture>
#pragma warning restore xUnit1000
    {
        public static TheoryData<Func<string>> Unserializable => [() => "x", () => "y"];

        [Theory]
        [InlineData("a")]
        [InlineData("b")]
        public void Row(string name)
        {
            Ran.Add(name);
            Assert.NotEqual(_failing, name);
        }

        [Theory]
        [MemberData(nameof(Unserializable))]
        public void Rows(Func<string> name) => Row(name());

        public sealed class Fixture : IDisposable
        {
            public void Dispose() => Assert.NotEqual("cleanup", _failing);
        }
    }

    private sealed class Sink<TLast>(Func<bool> continues) : Xunit.LongLivedMarshalByRefObject, IMessageSink
    {
        private readonly List<IMessageSinkMessage> _messages = [];
        private readonly TaskCompletionSource<List<IMessageSinkMessage>> _all = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<List<IMessageSinkMessage>> Messages => _all.Task.WaitAsync(Wait.Hang);

        public bool OnMessage(IMessageSinkMessage message)
        {
            _messages.Add(message);
            if (message is TLast) _all.SetResult(_messages);
            return continues();
        }
    }

    /// <summary>The defaults, except that a sink can cancel the run at an exact point.</summary>
    private sealed class Options : ITestFrameworkDiscoveryOptions, ITestFrameworkExecutionOptions
    {
        public TValue GetValue<TValue>(string name) =>
            name == "xunit.execution.SynchronousMessageReporting" ? (TValue)(object)true : default!;

        public void SetValue<TValue>(string name, TValue value) => throw new NotSupportedException();
    }
}
