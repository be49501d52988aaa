using Fluid;
using Fluid.Ast;
using Fluid.Values;

namespace Broadsheet.Rendering.Templates;

/// <summary>The left side of <c>contains</c>, which has the renderer check the search before it begins.</summary>
internal sealed class SearchedText(Expression text, Expression sought) : Expression
{
    public override async ValueTask<FluidValue> EvaluateAsync(TemplateContext context)
    {
        var value = await text.EvaluateAsync(context);
        ((TemplateRenderer)context).CheckSearch(value, await sought.EvaluateAsync(context));
        return value;
    }

    protected override Expression Accept(AstVisitor visitor) => visitor.Visit(text);
}
