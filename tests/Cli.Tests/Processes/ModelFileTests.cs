using System.Text;
using Massif.Admin;
using Massif.Cep;

namespace Massif.Cli.Tests;

public sealed class ModelFileTests : IDisposable
{
    private const string Pnml = """
        <?xml version="1.0" encoding="ISO-8859-1"?><!DOCTYPE pnml SYSTEM "pnml.dtd">
        <pnml xmlns="http://www.pnml.org/version-2009/grammar/pnml"><net id="n"><page id="g">
          <place id="p"/><place id="q"/><place id="r"/><referencePlace id="alias" ref="q"/>
          <transition id="a"><name><text>prüfen+complete</text></name></transition>
          <transition id="b"><!--b--></transition>
          <arc id="1" source="p" target="a"/><arc id="2" source="a" target="q"><!--arc--></arc>
          <arc id="3" source="alias" target="b"/><arc id="4" source="b" target="r"/>
        </page><!--net--></net></pnml>
        """;

    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData("<!--b-->", "", "p prüfen q; q b r; r")]
    [InlineData("<!--b-->", "<toolspecific activity='$invisible$'/>", "p prüfen q; q  r; r")]
    [InlineData("\"q\"", "\"P_CENTER_a\"", "p prüfen P_CENTER_a; P_CENTER_a  r; r")]
    [InlineData("<!--arc-->", "<inscription><text>2</text></inscription>", "p prüfen q,q; q b r; r")]
    [InlineData("<!--net-->", "<finalmarkings><marking><place idref='q'/></marking></finalmarkings>", "p prüfen q; q b r; q")]
    [InlineData(
        "<!--b--></transition>",
        "<toolspecific><subprocess>true</subprocess></toolspecific></transition><page id='b'><net><place id='q'/><place id='r'/>"
        + "<transition id='c'/><arc source='q' target='c'/><arc source='c' target='r'/></net></page>",
        "p prüfen q; q c r; r")]
    [InlineData("<!--b-->", "<name><text>b+schedule</text></name>", "p prüfen q; q  r; r")]
    [InlineData("<!--b-->", "<name><text>b+c</text></name>", "p prüfen q; q b+c r; r")]
    public void PNML_is_read_with_the_extensions_of_tools(string from, string to, string expected)
    {
        File.WriteAllText(_directory["net"], Pnml.Replace(from, to, StringComparison.Ordinal), Encoding.Latin1);
        var net = ModelFile.Load(_directory["net"], []);
        var transitions = net.Transitions.Select(one => $"{string.Join(',', one.From)} {one.Activity} {string.Join(',', one.To)}");
        Assert.Equal(expected, string.Join("; ", transitions.Concat(net.End)));
        Assert.Equal("p", Assert.Single(net.Start));
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public void A_model_that_an_editor_saved_as_Unicode_can_keep_its_declaration(string encoding)
    {
        File.WriteAllBytes(_directory["net"], Encoding.GetEncoding(encoding).GetBytes(Pnml));
        Assert.Contains(ModelFile.Load(_directory["net"], []).Transitions, one => one.Activity == "prüfen");
    }

    [Theory]
    [InlineData("<!--arc-->", "<arctype><text>inhibitor</text></arctype>", "line 6: arc '2' has the type 'inhibitor'")]
    [InlineData("<!--arc-->", "<inscription><text>2000000000</text></inscription>", "limit of 1000 tokens")]
    [InlineData("<!--net-->", "<arc source='b' target='q'/>", "unbounded: place 'r'")]
    [InlineData("<!--net-->", "<arc source='a' target='b'/>", "must connect a place and a transition")]
    [InlineData("ref=\"q\"", "ref='alias'", "cycle of references")]
    [InlineData("SYSTEM \"pnml.dtd\">\n<pnml", "[<!ENTITY e 'x'>]><pnml a='&e;'", "declares XML entities")]
    [InlineData("SYSTEM \"pnml.dtd\"", "[<!ENTITY e 'x'>]", "declares XML entities")]
    [InlineData("</pnml>", "", "invalid XML")]
    public Task Invalid_PNML_is_rejected(string from, string to, string expected) =>
        AssertRejectedAsync(Pnml.Replace(from, to, StringComparison.Ordinal), expected);

    [Theory]
    [InlineData("SaPbQdE PcQ", "abcd acbd")]
    [InlineData("SaXbYdE XcY XY", "abd acd ad")]
    [InlineData("SabXE Xa", "ab abab")]
    [InlineData("SXaYE Ya XbE", "a aa aaa aaaa b")]
    [InlineData("SabE acF", "abc acb")]
    [InlineData("SPaQE PXbYQ XY", "a ab ba")]
    [InlineData("SaXE XPa PbF", "a aab aba")]
    [InlineData("SaGMbE GcE", "ab ac")]
    [InlineData("SIaJcE IbJ", "abc ac bac bc")]
    [InlineData("SIaJcE IXJ XbF", "abc ac acb b bac c")]
    [InlineData("SPaT PbcE", "a ab abc ba bac bca")]
    [InlineData("SUcE|ZPaF PbF", "abc bac")]
    [InlineData("SUcE|a b", "abc bac")]
    [InlineData("SUXE XU|ZaF", "a aa aaa aaaa")]
    [InlineData("SUcE BdE|ZPaF PbF", "abc abd ad bac bad bd d")]
    [InlineData("SUcE CdE|ZaXbF XR", "abc ad")]
    [InlineData("SUcE|ZPaT PbF", "abc ac bac")]
    [InlineData("SabE DcE", "ab c")]
    [InlineData("SabE NcE", "ab abc acb cab")]
    [InlineData("SabE V|KcF", "ab abc ac c")]
    [InlineData("SaH OLE", "aL aLL aLLL")]
    public void A_BPMN_process_allows_exactly_its_sequences(string paths, string expected)
    {
        var net = ModelFile.Load(_directory.Write("model", Bpmn(paths)), []);
        Assert.Equal(expected, string.Join(' ', Runs(net, net.Start, "").Distinct().Order(StringComparer.Ordinal)));
    }

    [Theory]
    [InlineData("SaE", "", 0, "^$")]
    [InlineData("SaME", "", 1, "'M' .* is a silent step")]
    [InlineData("SabE NcE", "", 1, "'N' .* may occur once")]
    [InlineData("SPUE PU|ZaF", "", 1, "one after another")]
    [InlineData("SaE", "<task id='t' isForCompensation='true'/>", 1, "'t' is left out")]
    [InlineData("SaE", "</process><process id='bank'><task name='z'/>", 1, "left out 'bank'")]
    [InlineData("SbE", "</process><process id='bank'><task name='a'/>", 0, "^$", "--pool", "Bank")]
    public async Task Approximations_are_in_the_result_and_fail_a_strict_import(
        string paths, string more, int strictCode, string warning, params string[] options)
    {
        string[] command = ["process", "import", _directory.Write("model", Bpmn(paths, more)), .. options];
        var (code, output, error) = await InProcess.RunAsync(command);
        Assert.Equal((0, strictCode), (code, (await InProcess.RunAsync([.. command, "--strict"])).Code));
        Assert.Matches(warning, error);
        Assert.StartsWith(error.Replace("Warning:", "# Warning:", StringComparison.Ordinal) + "rules:", output, StringComparison.Ordinal);
        Assert.Matches(@"activity: \W?a\b", output);
    }

    [Theory]
    [InlineData("SaE", "<adHocSubProcess id='g' name='Which?'/>", "adHocSubProcess 'g' (\"Which?\") is not supported")]
    [InlineData("SaXE Xa NbE", "", "unbounded")]
    [InlineData("SIa Ib Ic Id Ie If Ig Ih Ii", "", "limit of 8 inclusive branches")]
    [InlineData("SaE bE", "", "task 'b' (\"b\") cannot be reached")]
    [InlineData("SXaPE XbP", "", "no sequence of transitions leads")]
    public Task Unsupported_BPMN_is_named(string paths, string more, string expected) => AssertRejectedAsync(Bpmn(paths, more), expected);

    private static string Bpmn(string paths, string more = "") =>
        $"<definitions><process><laneSet/>{Content(paths.Split('|')[0], paths.Split('|')[^1])}{more}</process></definitions>";

    /// <summary>Each letter of a path is a node. The inner paths are those of the subprocess.</summary>
    private static string Content(string paths, string inner = "")
    {
        var nodes = paths.Where(char.IsLetter).Distinct().Select(id =>
        {
            var (tag, content) = id switch
            {
                'S' or 'Z' => ("startEvent", ""),
                'K' => ("startEvent", "<messageEventDefinition/>"),
                'E' or 'F' => ("endEvent", ""),
                'T' => ("endEvent", "<terminateEventDefinition/>"),
                'R' => ("endEvent", "<errorEventDefinition/>"),
                'X' or 'Y' => ("exclusiveGateway", ""),
                'P' or 'Q' => ("parallelGateway", ""),
                'I' or 'J' => ("inclusiveGateway", ""),
                'G' => ("eventBasedGateway", ""),
                'M' => ("intermediateCatchEvent", "<timerEventDefinition/>"),
                'H' => ("intermediateThrowEvent", "<linkEventDefinition name='l'/>"),
                'O' => ("intermediateCatchEvent", "<linkEventDefinition name='l'/>"),
                'U' => ("subProcess", Content(inner)),
                'V' => ("subProcess triggeredByEvent='true'", Content(inner)),
                'B' => ("boundaryEvent attachedToRef='U'", ""),
                'C' => ("boundaryEvent attachedToRef='U'", "<errorEventDefinition/>"),
                'D' => ("boundaryEvent attachedToRef='a'", ""),
                'N' => ("boundaryEvent attachedToRef='a' cancelActivity='false'", ""),
                'L' => ("task", "<standardLoopCharacteristics/>"),
                _ => ("task", ""),
            };
            return $"<{tag} id='{id}' name='{id}'>{content}</{tag.Split(' ')[0]}>";
        });
        var flows = paths.Split(' ').SelectMany(path => path.Zip(path[1..], (a, b) => $"<sequenceFlow sourceRef='{a}' targetRef='{b}'/>"));
        return string.Concat(nodes.Concat(flows));
    }

    private static IEnumerable<string> Runs(PetriNet net, IReadOnlyList<string> marking, string done)
    {
        if (done.Length > 4) yield break;
        if (marking.Order(StringComparer.Ordinal).SequenceEqual(net.End.Order(StringComparer.Ordinal))) yield return done;
        foreach (var (activity, from, to) in net.Transitions)
        {
            var rest = marking.ToList();
            foreach (var run in from.All(rest.Remove) ? Runs(net, [.. rest, .. to], done + activity) : []) yield return run;
        }
    }

    private async Task AssertRejectedAsync(string model, string expected)
    {
        var (code, output, error) = await InProcess.RunAsync("process", "import", _directory.Write("model", model));
        Assert.Equal((2, ""), (code, output));
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }
}
