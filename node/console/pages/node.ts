// /node is the explorer's address in earlier releases.
export {showExplorer as showNode} from './explorer';
