using Massif.Compatibility.Recorder;

// Usage: recorder CHECKOUT OUTPUT, where CHECKOUT holds the sources of the release.
var (checkout, output) = (args[0], args[1]);
(string Name, Action<Scenario> Run)[] scenarios =
[
    ("alarms", AlarmScenario.Run),
    ("commands", CommandScenario.Run),
    ("detection", scenario => DetectionScenario.Run(scenario, checkout)),
    ("domain", DomainScenario.Run),
    ("limits", LimitScenario.Run),
    ("outputs", OutputScenario.Run),
    ("permissions", PermissionScenario.Run),
    ("rules", RuleScenario.Run),
    ("signatures", SignatureScenario.Run),
];
var surprises = 0;
foreach (var (name, run) in scenarios)
{
    using var scenario = new Scenario();
    run(scenario);
    scenario.Save(Path.Combine(Directory.CreateDirectory(Path.Combine(output, "replay")).FullName, $"{name}.jsonl.gz"));
    surprises += scenario.Surprises;
}

return surprises == 0 ? 0 : 1;
