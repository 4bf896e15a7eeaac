namespace Massif.RuleLanguages.Tests.Sigma;

/// <summary>A rule for a Windows log source matches the same events, whichever shipper sends them.</summary>
public class WindowsSourceTests
{
    private const string Sysmon = "Microsoft-Windows-Sysmon/Operational", Defender = "Microsoft-Windows-Windows Defender/Operational";
    private const string Tasks = "Microsoft-Windows-TaskScheduler/Operational";

    [Theory]
    [InlineData(
        "service: security", "SubjectUserName|fieldref: TargetUserName", "Security", 4648,
        "SubjectUserName=ann;TargetUserName=ANN", "SubjectUserName=ann;TargetUserName=bob")]
    [InlineData(
        "service: security", "SubjectUserName|fieldref: TargetUserName", "Security", 4724,
        "TargetUserName=ann;SubjectUserName=ann", "TargetUserName=bob;SubjectUserName=ann")]
    [InlineData(
        "service: security", "SubjectUserName: ann", "Security", 4624,
        "SubjectUserName=ann;TargetUserName=bob", "SubjectUserName=bob;TargetUserName=ann")]
    [InlineData("service: security", "ProcessName|endswith: a.exe", "Security", 4663, @"ProcessName=C:\a.exe", @"ProcessName=C:\b.exe")]
    [InlineData("service: security", "SidHistory|startswith: S-1", "Security", 4738, "SidHistory=S-1-5-21-7", "SidHistory=-")]
    [InlineData("service: security", "IpAddress: '-'", "Security", 4624, "IpAddress=-", "IpAddress=192.0.2.7")]
    [InlineData(
        "category: process_creation", "User: bob", "Security", 4688,
        "SubjectUserName=ann;TargetUserName=bob", "SubjectUserName=bob;TargetUserName=ann")]
    [InlineData("category: process_creation", "CommandLine: a /b", Sysmon, 1, "CommandLine=a /b", "CommandLine=a /c")]
    [InlineData(
        "category: registry_event", "EventType: DeleteKey", Sysmon, 12,
        "EventType=DeleteKey;TargetObject=a", "EventType=CreateKey;TargetObject=a")]
    [InlineData("category: registry_set", "{EventType: SetValue, Details: a}", Sysmon, 13, "EventType=SetValue;Details=a", "Details=b")]
    [InlineData("service: windefend", "NewValue|contains: Exclusions", Defender, 5007, "New Value=Exclusions", "Old Value=Exclusions")]
    [InlineData("category: antivirus", "Signature|startswith: PWS", Defender, 1116, "Threat Name=PWS:Win32/A", "Threat Name=PUA:Win32/A")]
    [InlineData("service: taskscheduler", @"TaskName: '\Backup'", Tasks, 141, @"TaskName=\Backup", @"TaskName=\Update")]
    [InlineData("category: ps_classic_start", @"Data|contains: 'C:\a'", "Windows PowerShell", 400, @"param3=C:\a", @"param3=C:\b")]
    [InlineData(
        "service: security", "UserAccountControl|contains: '%%2089'", "Security", 4738,
        "UserAccountControl=%%2080 %%2089", "UserAccountControl=%%2080")]
    [InlineData("service: security", "winlog.event_data.DSType: a&b", "Security", 5136, "DSType=a&b", "DSName=a&b")]
    [InlineData("service: security", "MemberName|startswith: CN", "Security", 4728, "MemberName=CN=ann", "MemberName=-")]
    [InlineData("service: security", "TargetServerName: a", "Security", 5378, "TargetServerName=a", "TargetServerName=b")]
    [InlineData("service: security", "TargetServerName: [null, a]", "Security", 5378, "Package=b", "TargetServerName=b")]
    [InlineData("service: security", "IpAddress|startswith: '::ffff:'", "Security", 4769, "IpAddress=::ffff:10.0.0.1", "IpAddress=::1")]
    [InlineData("service: security", "IpAddress|cidr: 'fe80::/10'", "Security", 4624, "IpAddress=fe80::1", "IpAddress=::1")]
    [InlineData("service: system", "ServiceType|contains: kernel", "System", 7045, "ServiceType=kernel mode", "ServiceType=user mode")]
    [InlineData(
        "category: process_creation", "{EventID: 4688, NewProcessName: a, ParentProcessName: b, ProcessId: '0x4', MandatoryLabel: c}",
        "Security", 4688, "NewProcessName=a;ParentProcessName=b;ProcessId=0x4;MandatoryLabel=c", "NewProcessName=a;ParentProcessName=b")]
    [InlineData("category: process_creation", "NewProcessName: a", Sysmon, 1, "Image=a", "ParentImage=a")]
    [InlineData("category: file_delete", "IsExecutable: true", Sysmon, 23, "IsExecutable=true", "IsExecutable=false")]
    [InlineData("service: sysmon", "{Image: a, TargetObject: b}", Sysmon, 13, "Image=a;TargetObject=b", "Image=a;TargetObject=c")]
    [InlineData("service: powershell", "MessageTotal|gt: 2", "PowerShellCore/Operational", 4104, "MessageTotal=3", "MessageTotal=2")]
    [InlineData("service: windefend", "Origin Name: Internet", Defender, 1116, "Origin Name=Internet", "Origin Name=Local")]
    [InlineData("service: taskscheduler", "unheardOf: a", Tasks, 200, "unheardOf=a", "unheardOf=b")]
    public void A_rule_matches_the_events_of_every_shipper(string source, string test, string channel, int id, string found, string other)
    {
        var rule = Rule(source, test);
        Assert.All(WindowsLines.Of(channel, id, found), line => Assert.True(rule.Finds(line), rule.Definition!.Where));
        Assert.All(WindowsLines.Of(channel, id, other), line => Assert.False(rule.Finds(line), rule.Definition!.Where));
    }

    [Fact]
    public void A_rule_ignores_the_same_event_in_another_channel() =>
        Assert.DoesNotContain(WindowsLines.Of("Application", 141, "TaskName=a"), Rule("service: taskscheduler", "EventID: 141").Finds);

    [Theory]
    [InlineData("service: taskscheduler", "process.args: a")]
    [InlineData("service: taskscheduler", "Opcode: 1")]
    [InlineData("category: process_creation", "Version: 2")]
    [InlineData("category: file_event", "ParentImage: a")]
    public void A_rule_on_a_field_that_is_not_event_data_has_no_source(string source, string test) =>
        Assert.Equal(RuleState.NoSource, Rule(source, test).State);

    [Fact]
    public void A_field_that_only_Sysmon_has_is_not_missing_in_event_4688() => Assert.DoesNotContain(
        WindowsLines.Of("Security", 4688, "NewProcessName=a"), Rule("category: process_creation", "{Image: a, Company: null}").Finds);

    private static TranslatedRule Rule(string source, string test) => SigmaEvents.Translate($$"""
        title: A rule
        logsource: {product: windows, {{source}}}
        detection:
          selection:
            {{test}}
          condition: selection
        """);
}
