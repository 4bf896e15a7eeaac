namespace Massif.Integration.Tests.Launcher;

/// <summary>A checkout with the real launcher and a fake dotnet that records its calls.</summary>
internal sealed class FakeCheckout : IDisposable
{
    // build: creates the program; on request it fails, edits a file, or waits for a line in a pipe. X.dll: prints its arguments.
    // test X.dll: prints the prepared text for the project, adds a line to the record of passes, and on request runs a script
    // or leaves a process behind. tool: writes the prepared coverage report. The mutation runner prints its prepared text.
    private const string Dotnet = """
        #!/usr/bin/env bash
        echo "$*" >> "$FAKE/calls"
        case $1 in
          --version) [[ ! -f $FAKE/old-sdk ]] || exit 1; echo 11.0.100 ;;
          --list-sdks) echo "8.0.400 [/usr/share/dotnet/sdk]" ;;
          --list-runtimes) echo "Microsoft.NETCore.App 11.0.0 [/the runtimes]" ;;
          build)
            if [[ -f $FAKE/hold ]]; then : > "$FAKE/holding"; read -r _ < "$FAKE/pipe"; fi
            if [[ -f $FAKE/edits ]]; then echo >> "$(< "$FAKE/edits")"; fi
            if [[ -f $FAKE/broken ]]; then echo "src/A.cs(1,1): error CS1002: ; expected [x]"; exit 1; fi
            mkdir -p src/Cli/{bin/Release/net11.0,obj} && : > src/Cli/bin/Release/net11.0/massif.dll
            echo "  Cli -> $PWD/src/Cli/bin/Release/net11.0/massif.dll" ;;
          test)
            name=$(basename "$2" .dll) && name=${name#Massif.}
            nice > "$FAKE/$name.niceness"
            if [[ -n $MASSIF_TEST_PASSED ]]; then echo "$name" >> "$MASSIF_TEST_PASSED"; cp "$MASSIF_TEST_PASSED" "$FAKE/record"; fi
            if [[ -f $FAKE/$name.meanwhile ]]; then bash "$FAKE/$name.meanwhile"; fi
            if [[ -f $FAKE/$name.leaks ]]; then setsid sleep 1000 >/dev/null 2>&1 & echo $! > "$FAKE/leaked"; fi
            if [[ ! -f $FAKE/only || $* == *"$(< "$FAKE/only")"* ]]; then cat "$FAKE/$name.out"; fi
            [[ ! -f $FAKE/$name.fails ]] ;;
          tool)
            [[ $2 == run ]] || exit 0
            while [[ $1 != --output ]]; do shift; done
            cp "$FAKE/cobertura" "$2" ;;
          */Massif.Mutation.dll) cat "$FAKE/mutants" ;;
          *) [[ ! -f $FAKE/show-streams ]] || for stream in 0 1 2; do readlink /proc/$$/fd/$stream; done > "$FAKE/streams"
             cat "$1" > "$FAKE/program"
             echo "ran ${1##*/} with [${*:2}] in $PWD" ;;
        esac
        """;

    private readonly TemporaryDirectory _root = new();
    private readonly TemporaryDirectory _fake = new();

    public FakeCheckout()
    {
        Scripts.Write(_root["massif"], File.ReadAllText(Path.Combine(Checkout.Root, "massif")));
        foreach (var script in Directory.GetFiles(Path.Combine(Checkout.Root, "build"), "*.sh"))
            _root.Write($"build/{Path.GetFileName(script)}", File.ReadAllText(script));
        _root.Write("src/A.cs", "class A;");
        string[] inputs =
        [
            "benchmarks/B.cs", "configs/c.yaml", "samples/s", "build/b.txt", "Directory.Build.props", "Directory.Build.targets",
            "Directory.Packages.props", "global.json", ".editorconfig", "Massif.sln", "tests/t", "tools/t", "packaging/Publish.props",
        ];
        foreach (var file in inputs) _root.Write(file, "");
        Scripts.Write(_fake["bin/dotnet"], Dotnet);
        Tell("mutants", "0 passed, 0 failed\n");
        _root.Write("tests/coverage.tsv", "Cep\t50.0\n");
        SetCoveredBranches(500);
    }

    public string Launcher => _root["massif"];

    public IReadOnlyDictionary<string, string> Environment => new Dictionary<string, string>
    {
        ["FAKE"] = _fake.Path,
        ["PATH"] = $"{_fake["bin"]}:/usr/local/bin:/usr/bin:/bin",
        ["HOME"] = _fake.Path,
        ["DOTNET_ROOT"] = "",
        ["MASSIF_TEST_PACKAGES"] = "",
    };

    public int Builds => Calls.Count(call => call.StartsWith("build", StringComparison.Ordinal));

    public IReadOnlyList<string> Calls => File.Exists(_fake["calls"]) ? File.ReadAllLines(_fake["calls"]) : [];

    public string this[string file] => _root[file];

    public Task<ShellResult> RunAsync(params string[] arguments) => Shell.RunAsync(Launcher, arguments, environment: Environment);

    public void Tell(string name, string text = "") => _fake.Write(name, text);

    public void Forget(string name) => File.Delete(_fake[name]);

    public string FakePath(string name) => _fake[name];

    /// <summary>Records a compiler as the build does. It prefixes a file with "native", or fails on request.</summary>
    public void AddCrossgen()
    {
        Scripts.Write(_fake["crossgen"], """
            #!/usr/bin/env bash
            echo "crossgen ${1##*/}" >> "$FAKE/calls"
            [[ ! -f $FAKE/crossgen-fails && $* == *"-r /the runtimes/11.0.0/"* ]] || exit 1
            mkdir -p "${3%/*}" && { printf 'native '; cat "$1"; } > "$3"
            """);
        _root.Write("src/Cli/obj/crossgen.path", _fake["crossgen"] + "\n");
    }

    /// <summary>Prepares a coverage report in which the project Cep has 1,000 branches.</summary>
    public void SetCoveredBranches(int covered) => Tell("cobertura", $"""
        <class name="Massif.Cep.A" filename="/_/src/Cep/A.cs">
          <methods>
            <line number="1" condition-coverage="0% (0/7)">
          </methods>
          <line number="1" condition-coverage="50% ({covered}/1000)">
        </class>
        """);

    /// <summary>Adds a project below src, which references others there.</summary>
    public void AddProject(string project, params string[] references)
    {
        _root.Write($"src/{project}/{project}.csproj", string.Concat(references.Select(ReferenceTo)));
        _root.Write($"src/{project}/Code.cs", "");
    }

    /// <summary>Makes a test project reference a project below src.</summary>
    public void AddReference(string tests, string project) => _root.Write($"tests/{tests}/{tests}.csproj", ReferenceTo(project));

    /// <summary>Runs a shell command in the checkout. It must succeed.</summary>
    public async Task ChangeAsync(string command)
    {
        var result = await Shell.RunAsync("sh", ["-ec", command], _root.Path);
        Assert.True(result.Code == 0, result.Error);
    }

    public void RemoveDotnet() => File.Delete(_fake["bin/dotnet"]);

    /// <summary>Adds a test project with the output of dotnet for it.</summary>
    public void AddTests(string project, int passed, int failed, string output = "", bool crashes = false, string tiers = "")
    {
        _root.Write($"tests/{project}/{project}.csproj", "");
        _root.Write($"tests/{project}/Tests.cs", tiers);
        var (word, total) = (failed > 0 ? "Failed" : "Passed", passed + failed);
        var summary = total == 0
            ? $"No test matches the given testcase filter `x` in {project}.dll"
            : $"{word}!  - Failed: {failed,5}, Passed: {passed,5}, Skipped: {0,5}, Total: {total,5}, Duration: 12 ms - {project}.dll";
        Tell($"{project}.out", $"{output}{summary}\n");
        if (failed > 0 || crashes) Tell($"{project}.fails");
    }

    public void Dispose()
    {
        _root.Dispose();
        _fake.Dispose();
    }

    private static string ReferenceTo(string project) => $"<ProjectReference Include=\"../../src/{project}/{project}.csproj\" />\n";
}
