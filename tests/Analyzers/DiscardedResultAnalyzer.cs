using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;

namespace Broadsheet.Tests.Analyzers;

/// <summary>
/// Reports a <c>Result</c> or a <c>Problem</c> that nobody looks at, because a refusal would pass for a success. The
/// SDK's rules cannot be limited to these types, and accept <c>_ =</c>.
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class DiscardedResultAnalyzer : DiagnosticAnalyzer
{
    private static readonly DiagnosticDescriptor Rule = new(
        "BS0001",
        "A result is discarded",
        "This may be a refusal, and nothing looks at it. Handle its problem, or call RequireAsync.",
        "Reliability",
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true
    );

    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics => [Rule];

    public override void Initialize(AnalysisContext context)
    {
        // Razor components are generated code.
        context.ConfigureGeneratedCodeAnalysis(
            GeneratedCodeAnalysisFlags.Analyze | GeneratedCodeAnalysisFlags.ReportDiagnostics
        );
        context.EnableConcurrentExecution();
        context.RegisterOperationAction(Check, OperationKind.ExpressionStatement, OperationKind.Conversion);
    }

    private static void Check(OperationAnalysisContext context)
    {
        var discarded = context.Operation switch
        {
            IExpressionStatementOperation
            {
                Operation: ISimpleAssignmentOperation { Target: IDiscardOperation } discard
            } => discard.Value,
            IExpressionStatementOperation { Operation: not IAssignmentOperation } statement => statement.Operation,
            // A plain Task has no value.
            IConversionOperation { Type: INamedTypeSymbol { Name: "Task", Arity: 0 } } conversion => conversion.Operand,
            _ => null,
        };
        if (discarded is not null && HasResult(discarded.Type))
            context.ReportDiagnostic(Diagnostic.Create(Rule, discarded.Syntax.GetLocation()));
    }

    private static bool HasResult(ITypeSymbol? type) =>
        type switch
        {
            IArrayTypeSymbol array => HasResult(array.ElementType),
            INamedTypeSymbol { Name: "Task" or "ValueTask" or "Nullable", TypeArguments: [var value] } => HasResult(
                value
            ),
            INamedTypeSymbol { Name: "Result" or "Problem" } => type.ContainingNamespace.ToDisplayString()
                == "Broadsheet.Contracts",
            _ => false,
        };
}
